(declare-fun a () String)
(declare-fun b () String)
(assert (not (str.prefixof (str.++ b a) a)))
(check-sat)
