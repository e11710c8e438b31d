(declare-fun a () String)
(assert (str.< (str.++ a "b") (str.++ a "aa" a a)))
(check-sat)
