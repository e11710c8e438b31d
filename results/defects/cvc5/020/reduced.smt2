(declare-fun a () Bool)
(declare-fun b () Real)
(assert (ite a true (forall ((c Int) (d Int)) (distinct (to_real d) (to_real c) b))))
(check-sat)
