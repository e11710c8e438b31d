(declare-fun a () (Seq RoundingMode))
(declare-fun b () (Seq RoundingMode))
(assert (= (seq.replace (as seq.empty (Seq RoundingMode)) a b) b))
(check-sat)
