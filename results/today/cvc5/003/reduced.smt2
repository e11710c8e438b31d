(declare-fun a () String)
(assert (str.prefixof (str.++ a "a0") (str.++ "a" a a a)))
(check-sat)
