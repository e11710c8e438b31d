(declare-fun a () String)
(assert (= (str.indexof "aa" a 1) (str.len "aa")))
(assert (= (str.++ a "a") (str.++ "a" a)))
(check-sat)
