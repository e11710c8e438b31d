(declare-fun a () Int)
(assert (distinct "" (int.to.str a)))
(check-sat)
