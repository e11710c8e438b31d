(declare-fun a () (Seq RoundingMode))
(declare-fun b () (Array Int Int RoundingMode Int))
(assert (= 1 (seq.foldli b 0 0 a)))
(check-sat)
