(declare-fun a () String)
(declare-fun b () String)
(assert (= (str.indexof a b 2) (str.len a)))
(check-sat)
