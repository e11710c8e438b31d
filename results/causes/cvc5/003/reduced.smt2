(declare-fun a () String)
(assert (str.prefixof (str.++ "a" a "0") (str.++ a a)))
(check-sat)
