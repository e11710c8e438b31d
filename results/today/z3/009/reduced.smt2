(declare-fun a () String)
(assert (str.contains (str.++ a "00") (str.++ "1" a)))
(check-sat)
