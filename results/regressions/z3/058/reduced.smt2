(declare-fun a () (-> (_ BitVec 16) Bool (_ BitVec 16)))
(declare-fun b () (_ BitVec 16))
(assert (not (forall ((c (Seq Bool))) (bvsmul_noudfl (seq.fold_left a b c) b))))
(check-sat)
