(declare-fun a () (Seq RoundingMode))
(declare-fun b () (Seq RoundingMode))
(assert (= (seq.indexof a b 0) 0))
(check-sat)
