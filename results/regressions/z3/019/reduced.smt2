(declare-fun a () Bool)
(assert (= (lambda ((q0 Int)) (ite a 1 0)) (store (lambda ((q0 Int)) q0) 0 0)))
(check-sat)
