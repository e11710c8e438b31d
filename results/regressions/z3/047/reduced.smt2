(assert (distinct 0 1))
(check-sat-using (then (or-else smtfd skip) smt))
