(declare-fun a () (Seq Int))
(declare-fun b () (Seq Int))
(assert (not (seq.prefixof (seq.++ b a) a)))
(check-sat)
