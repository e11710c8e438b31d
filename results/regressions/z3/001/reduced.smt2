(declare-fun a () (Seq (Seq Int)))
(assert (not (seq.prefixof a (seq.unit (as seq.empty (Seq Int))))))
(check-sat)
