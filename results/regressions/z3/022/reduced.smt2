(declare-fun a () (Array Int Int))
(assert (= a (store (lambda ((q0 Int)) q0) 0 0)))
(push 1)
(check-sat)
