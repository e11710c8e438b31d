(declare-fun a () (Seq RoundingMode))
(declare-fun b () (Seq RoundingMode))
(assert (not (seq.prefixof a b)))
(check-sat)
