(declare-fun a () String)
(assert (not (xor (= 0 (str.len a)) (< 1 (str.len a) 0))))
(check-sat)
