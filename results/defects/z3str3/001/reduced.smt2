(declare-fun a () String)
(assert (str.suffixof (str.++ "ba" a) (str.++ "b" a "a")))
(check-sat)
