(declare-fun a () String)
(declare-fun b () String)
(assert (= (str.indexof a b 0) 23))
(check-sat)
