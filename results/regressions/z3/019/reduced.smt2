(declare-fun a () String)
(assert (str.prefixof (str.++ "b" a) (str.from_code (str.len a))))
(check-sat)
