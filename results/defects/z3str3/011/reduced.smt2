(declare-fun a () String)
(declare-fun b () String)
(assert (str.contains b (str.++ "a" a)))
(check-sat)
