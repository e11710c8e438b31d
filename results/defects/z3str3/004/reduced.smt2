(declare-fun a () String)
(declare-fun b () Int)
(assert (= "a" (str.substr a b 3)))
(check-sat)
