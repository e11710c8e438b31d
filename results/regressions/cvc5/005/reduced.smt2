(declare-fun a () (_ BitVec 16))
(declare-fun b () (_ BitVec 16))
(assert (distinct (bvmul a (bvand a (bvand a b))) (bvmul a (bvand a b))))
(check-sat)
