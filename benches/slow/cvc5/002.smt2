(declare-fun a () String)
(assert (str.prefixof a (str.++ "a" a)))
(assert (str.contains a (str.from_int 2)))
(check-sat)
