(declare-fun a () (_ BitVec 68))
(declare-fun b () (_ BitVec 68))
(assert (distinct (bvmul b (bvand (bvand b a) b)) (bvmul b (bvand a b))))
(check-sat)
