(declare-fun a () (_ BitVec 1))
(assert (forall ((b (_ BitVec 1))) (= (bvsrem #b0 (bvsdiv (bvsrem #b1 (bvor b a)) #b1)) b)))
(check-sat)
