(declare-fun a () String)
(declare-fun b () String)
(assert (distinct "" (str.replace "" b a)))
(check-sat)
