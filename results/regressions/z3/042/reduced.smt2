(declare-fun a () Real)
(push 1)
(assert (= a (sin 3.0)))
(check-sat)
