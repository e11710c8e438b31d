(declare-fun a () String)
(assert (str.contains (str.++ a a "a") (str.++ "0" a)))
(check-sat)
