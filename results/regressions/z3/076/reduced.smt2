(declare-fun a () (Seq RegLan))
(assert (forall ((b (Seq RegLan))) (seq.prefixof (seq.++ a a) b)))
(check-sat)
