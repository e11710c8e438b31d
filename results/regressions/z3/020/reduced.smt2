(declare-fun a () (Array Int Int))
(assert (= (store (lambda ((q0 Int)) q0) 1 1) (store a 1 1)))
(check-sat)
