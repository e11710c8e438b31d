(declare-fun a () String)
(declare-fun b () String)
(assert (not (str.prefixof (str.++ a b) b)))
(check-sat)
