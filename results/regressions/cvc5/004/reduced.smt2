(declare-fun a () (_ BitVec 16))
(declare-fun b () (_ BitVec 16))
(assert (distinct (bvurem a (bvxor (bvxor #x0001 a) b)) (bvurem a (concat ((_ extract 15 1) (bvxor a b)) (bvnot ((_ extract 0 0) (bvxor a b)))))))
(check-sat)
