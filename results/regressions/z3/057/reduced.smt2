(declare-fun a () (Seq RoundingMode))
(assert (= (seq.prefixof (seq.unit RTZ) a) false))
(check-sat)
