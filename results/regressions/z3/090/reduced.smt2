(declare-fun a () String)
(assert (=> (str.contains "01" a) false))
(assert (= 0 (str.len a)))
(check-sat)
