(declare-fun a () (_ BitVec 8))
(assert (forall ((b (_ BitVec 8))) (not (bvslt b (bvmul (ite (not (bvslt b (bvmul a a))) a b) b)))))
(check-sat)
