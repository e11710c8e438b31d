(declare-fun a () Int)
(declare-fun b () (Seq Int))
(assert (not (seq.suffixof (seq.unit (seq.nth (seq.unit 0) a)) b)))
(check-sat)
