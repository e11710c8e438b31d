(declare-fun v213_0 () (_ BitVec 426))
(assert (= (bvmul v213_0 v213_0) (_ bv0 426)))
(check-sat)
