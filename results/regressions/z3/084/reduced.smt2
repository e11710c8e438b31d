(declare-fun a () (Seq RoundingMode))
(declare-fun b () (Seq RoundingMode))
(assert (= (seq.replace a b a) a))
(check-sat)
