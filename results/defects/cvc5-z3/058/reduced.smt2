(declare-fun a () Int)
(assert (forall ((b Int)) (not (> (+ (abs (+ b b)) a) b))))
(check-sat)
