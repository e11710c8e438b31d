(declare-fun a () String)
(assert (not (distinct "" "1" a)))
(check-sat)
