(declare-fun a () String)
(declare-fun b () String)
(assert (= (str.replace b "a" (str.replace a b "")) ""))
(check-sat)
