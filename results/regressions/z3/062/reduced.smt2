(declare-fun a () Bool)
(define-fun-rec r0 ((q0 Int)) Bool (ite (= q0 0) false a))
(assert (not (exists ((b Int)) (r0 (mod (mod 0 0) b)))))
(check-sat)
