(declare-fun a () String)
(declare-fun b () String)
(assert (distinct (str.replace a "0" (str.++ "0" b b "0")) (str.++ b "a" b)))
(check-sat)
