(declare-fun a () String)
(declare-fun b () String)
(assert (= (str.++ "a" (str.from_int 3) a) (str.++ b a "a")))
(check-sat)
