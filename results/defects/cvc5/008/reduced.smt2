(declare-fun a () (_ BitVec 1))
(assert (forall ((b (_ BitVec 1))) (= (bvadd (bvsrem a (bvudiv b a)) #b1) b)))
(check-sat)
