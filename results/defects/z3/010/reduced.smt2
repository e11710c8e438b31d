(declare-fun a () Real)
(push 1)
(assert (= a (cos 1.0)))
(check-sat)
