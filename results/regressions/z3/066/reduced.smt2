(declare-fun a () (Array RoundingMode RoundingMode))
(declare-fun b () (Array RoundingMode RoundingMode))
(assert (distinct a b))
(check-sat)
