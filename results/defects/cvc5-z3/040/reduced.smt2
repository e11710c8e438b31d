(declare-fun a () String)
(assert (str.contains (str.++ a "0" a) (str.++ a "a")))
(check-sat)
