(declare-fun a () String)
(assert (< 0 (str.to.int (str.++ "a" a))))
(check-sat)
