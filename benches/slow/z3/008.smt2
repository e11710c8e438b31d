(declare-fun a () String)
(assert (distinct a (str.from_int (str.to_code a))))
(check-sat)
