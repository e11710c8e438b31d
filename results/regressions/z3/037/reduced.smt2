(declare-fun a () (Seq Int))
(declare-fun b () (Array Int Int RoundingMode))
(assert (= (seq.mapi b 0 a) (seq.mapi b 1 a)))
(check-sat)
