(declare-fun a () Real)
(assert (= 0.5 (* a a)))
(check-sat)
