(declare-fun x0 () (Array Int Int))
(assert (< (select x0 0) 0))
(check-sat-using (then (or-else smtfd skip) smt))
