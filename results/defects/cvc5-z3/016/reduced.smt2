(declare-fun x0 () Real)
(assert (forall ((q0 Real) (q1 Real)) (= x0 2.5 (- (/ q0 (- q1))))))
(check-sat)
