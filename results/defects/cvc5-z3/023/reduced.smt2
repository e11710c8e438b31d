(assert (forall ((q0 Int) (q1 Int)) (< q1 (mod q1 q0))))
(check-sat)
