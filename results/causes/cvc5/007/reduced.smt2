(declare-fun a () String)
(declare-fun b () String)
(assert (= (str.++ "00" b a "a") (str.++ b b)))
(check-sat)
