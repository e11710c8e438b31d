(declare-fun a () Real)
(push 1)
(assert (> a (sin 0.5)))
(check-sat)
