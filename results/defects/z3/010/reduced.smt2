(declare-fun a () (Seq RoundingMode))
(declare-fun b () (Seq RoundingMode))
(assert (not (seq.suffixof a b)))
(check-sat)
