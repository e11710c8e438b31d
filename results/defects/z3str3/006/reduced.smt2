(declare-fun a () String)
(assert (= 1 (str.to.int (str.++ "a" a))))
(check-sat)
