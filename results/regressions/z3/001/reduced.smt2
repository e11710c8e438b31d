(declare-fun a () Int)
(declare-fun b () (Seq Int))
(assert (= (seq.extract b 0 (seq.nth (seq.unit 0) a)) b))
(check-sat)
