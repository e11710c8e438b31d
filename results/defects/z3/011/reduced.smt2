(declare-fun a () Int)
(assert (forall ((b Int)) (distinct (- b) a)))
(check-sat-using (then (or-else aig skip) smt))
