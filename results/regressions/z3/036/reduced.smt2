(assert (distinct "a" ""))
(check-sat-using (then (or-else smtfd skip) smt))
