(declare-fun a () (_ BitVec 25))
(declare-fun b () (_ BitVec 25))
(assert (distinct (bvmul a (bvxor a (bvxor b #b1111111111111111111111101))) (bvmul a (concat (bvnot ((_ extract 24 2) (bvxor a b))) ((_ extract 1 1) (bvxor a b)) (bvnot ((_ extract 0 0) (bvxor a b)))))))
(check-sat)
