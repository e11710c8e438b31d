(declare-fun a () (Seq RoundingMode))
(declare-fun b () RoundingMode)
(assert (distinct (seq.nth a 2) b))
(check-sat)
