(declare-fun a () Int)
(assert (forall ((q0 Int)) (= (mod (+ a a) 4) (abs q0))))
(check-sat)
