(declare-fun a () String)
(assert (str.suffixof (str.++ "aa" a) (str.++ a "abab")))
(check-sat)
