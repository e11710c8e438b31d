(declare-fun a () (Seq (Seq Bool)))
(assert (distinct (ite (seq.suffixof a (seq.unit (seq.unit true))) (seq.unit (seq.unit true)) a) (seq.unit (seq.unit true))))
(check-sat)
