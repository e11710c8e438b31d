(declare-fun a () String)
(declare-fun b () String)
(assert (str.contains b (str.++ a "0")))
(check-sat)
