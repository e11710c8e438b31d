(declare-fun a () (Array Int String))
(assert (= (store a 1 "") (store (lambda ((q0 Int)) (str.from_int q0)) 1 "")))
(check-sat)
