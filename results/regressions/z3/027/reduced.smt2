(declare-fun a () String)
(declare-fun b () String)
(assert (= (str.len (str.replace a b a)) (str.to_code b)))
(check-sat)
