(declare-fun a () String)
(declare-fun b () Int)
(assert (= (str.++ "a" a) (int.to.str b)))
(check-sat)
