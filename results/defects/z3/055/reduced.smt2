(declare-fun a () Int)
(define-fun-rec r0 ((q0 Int) (q1 Int)) Int (ite (< q0 0) 0 (+ a (r0 (- q0 1) 0))))
(assert (< (r0 881 a) 0))
(check-sat)
