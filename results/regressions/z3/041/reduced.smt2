(declare-fun a () String)
(define-fun-rec r0 ((q0 Int)) Bool (ite (<= q0 0) (str.< a a) (r0 (- q0 1))))
(assert (r0 363))
(check-sat)
