(declare-fun a () String)
(declare-fun b () String)
(assert (str.prefixof (str.++ a "a" a) (str.++ "1" a b)))
(check-sat)
