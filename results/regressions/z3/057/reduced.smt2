(declare-fun a () (Seq RoundingMode))
(declare-fun b () (Seq RoundingMode))
(assert (= 1 (seq.last_indexof b a)))
(check-sat)
