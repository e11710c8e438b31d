(declare-fun a () String)
(declare-fun b () String)
(assert (= (str.++ a b a) (str.++ "aaaba1" b)))
(check-sat)
