(declare-fun a () String)
(declare-fun b () String)
(assert (str.prefixof (str.++ "a" a b "a") (str.++ a a "a" b)))
(check-sat)
