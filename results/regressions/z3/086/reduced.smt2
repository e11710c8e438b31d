(declare-fun a () Int)
(assert (forall ((b Int)) (= (- (to_real a)) (to_real b))))
(check-sat)
