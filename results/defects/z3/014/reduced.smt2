(declare-fun a () Int)
(define-fun-rec r0 ((q0 Int)) Int (ite (< q0 0) a (r0 (- q0 1))))
(assert (> 0 (r0 805)))
(check-sat)
