(declare-fun a () String)
(assert (= (str.len a) (str.to_int a)))
(assert (distinct "a" (str.substr a 1 1)))
(check-sat)
