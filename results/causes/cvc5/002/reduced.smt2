(declare-fun a () String)
(assert (= (str.to_int (str.++ a a)) 1))
(check-sat)
