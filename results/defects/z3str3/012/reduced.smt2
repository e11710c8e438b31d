(declare-fun a () String)
(assert (not (< (str.to.int (str.++ "a" a)) 0)))
(check-sat)
