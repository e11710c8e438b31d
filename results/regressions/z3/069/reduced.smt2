(declare-fun a () (-> Int Int Unicode Int))
(assert (> (seq.foldli a 0 0 "a") 5))
(check-sat)
