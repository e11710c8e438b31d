(declare-fun a () String)
(assert (= (str.substr a 1 (str.len a)) ""))
(check-sat)
