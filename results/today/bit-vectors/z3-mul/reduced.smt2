(declare-fun a () (_ BitVec 213))
(assert (= (bvmul a a) (_ bv0 213)))
(check-sat)
