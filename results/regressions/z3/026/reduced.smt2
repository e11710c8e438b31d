(assert (distinct 0.0 1.0))
(check-sat-using (then (or-else smtfd skip) smt))
