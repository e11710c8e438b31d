(declare-fun a () (_ BitVec 1))
(assert (forall ((b (_ BitVec 1))) (= (bvsrem a (bvxor #b1 (bvsub #b1 (bvcomp (bvsrem #b1 (bvudiv b a)) b)))) b)))
(check-sat)
