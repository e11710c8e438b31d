(declare-fun a () Bool)
(define-funs-rec ((r0 ((q0 Int)) Bool)(r1 ((q0 Int)) Bool)) ((r1 q0) (ite (= q0 0) a (r0 (- q0 1)))))
(assert (r0 838))
(check-sat)
