(declare-fun a () (_ BitVec 1))
(assert (forall ((b (_ BitVec 1))) (= (bvsrem a (bvcomp (bvsrem a (bvand b a)) b)) b)))
(check-sat)
