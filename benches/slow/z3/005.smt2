(declare-fun a () String)
(assert (str.< "a" (str.from_code (str.len a))))
(assert (str.prefixof a "a"))
(check-sat)
