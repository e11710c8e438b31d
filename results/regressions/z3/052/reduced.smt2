(declare-fun a () String)
(define-funs-rec ((r0 ((q0 String) (q1 String)) String)(r1 ((q0 String) (q1 String)) String)) ((ite false "" (str.++ q0 (r0 q1 (str.++ q0 q0)))) ""))
(assert (= "" (r0 a "1")))
(check-sat)
