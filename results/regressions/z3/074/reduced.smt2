(declare-fun a () (-> Int Int Unicode Int))
(declare-fun b () (Seq Unicode))
(assert (forall ((c Int)) (= (seq.foldli a 0 c b) 0)))
(check-sat)
