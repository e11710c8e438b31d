(declare-fun a () String)
(assert (str.suffixof (str.++ "0" a "a") (str.++ "a" a a)))
(check-sat)
