(declare-fun a () String)
(assert (= (str.indexof "a" a 0) 1))
(assert (= (str.++ a "a") (str.++ "a" a)))
(check-sat)
