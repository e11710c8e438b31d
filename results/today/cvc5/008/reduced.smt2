(declare-fun a () String)
(assert (str.suffixof (str.++ "aba" a) (str.++ a "abba")))
(check-sat)
