(declare-fun a () String)
(assert (= (str.to_int (str.++ a "0")) 1))
(check-sat)
