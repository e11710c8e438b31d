(declare-fun a () String)
(declare-fun b () String)
(assert (= (str.++ "}" b) (str.++ a b "l")))
(check-sat)
