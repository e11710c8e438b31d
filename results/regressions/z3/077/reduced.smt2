(set-option :produce-unsat-cores true)
(declare-fun a () (Array Int Int))
(assert (! (= a (store (lambda ((q0 Int)) q0) 1 0)) :named n0))
(check-sat)
