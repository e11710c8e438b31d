(declare-fun a () String)
(declare-fun b () String)
(assert (= (str.++ "R" b) (str.++ a b "j")))
(check-sat)
