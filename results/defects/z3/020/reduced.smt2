(declare-fun a () Real)
(define-fun-rec r0 ((q0 Int)) Real (ite (< q0 0) a (r0 (- q0 1))))
(assert (= (r0 613) 2.0))
(check-sat)
