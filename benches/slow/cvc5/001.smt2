(declare-fun a () String)
(assert (= (str.to_int (str.++ a "1")) 0))
(check-sat)
