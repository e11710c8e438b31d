(set-option :smt.arith.solver 4)
(assert (forall ((a Int) (b Int)) (< (abs (abs (abs a))) 0)))
(check-sat)
