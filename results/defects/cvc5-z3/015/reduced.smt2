(declare-fun a () String)
(declare-fun b () String)
(assert (str.< (str.++ b "a" a) b))
(check-sat)
