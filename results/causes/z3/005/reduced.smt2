(declare-fun a () String)
(assert (str.contains (str.++ a "000") (str.++ "01" a)))
(check-sat)
