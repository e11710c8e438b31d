(declare-fun a () Int)
(assert (= "a" (str.++ "a" (int.to.str a))))
(check-sat)
