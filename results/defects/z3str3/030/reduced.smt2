(declare-fun a () String)
(declare-fun b () String)
(assert (str.prefixof (str.++ a b "0") (str.++ "aa" b)))
(check-sat)
