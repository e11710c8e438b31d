(declare-fun a () (Seq RegLan))
(assert (forall ((b (-> Int Int RegLan Int))) (>= (seq.foldli b 0 0 a) 0)))
(check-sat)
