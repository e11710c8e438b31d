(declare-fun a () Real)
(assert (> (sqrt a) (exp a)))
(check-sat)
