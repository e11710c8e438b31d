(declare-fun a () (_ BitVec 16))
(declare-fun b () (_ BitVec 16))
(assert (distinct (bvmul a (bvor (bvor a b) b)) (bvmul a (bvor a b))))
(check-sat)
