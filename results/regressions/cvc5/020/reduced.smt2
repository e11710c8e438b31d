(set-logic NRA)
(declare-fun a () Real)
(assert (forall ((q0 Real)) (or (> (+ (/ a q0) 1.0) 0.0) (= (+ a q0) q0))))
(check-sat)
