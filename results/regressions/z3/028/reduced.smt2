(declare-fun a () String)
(declare-fun b () String)
(assert (< (str.to_int b) (str.to_int a)))
(check-sat)
