(declare-fun a () (_ BitVec 32))
(declare-fun b () (_ BitVec 32))
(assert (distinct (= b (bvurem (bvor a (bvor #b11111111111111111111111111111101 b)) a)) (= b (bvurem (concat #b111111111111111111111111111111 ((_ extract 1 1) (bvor b a)) #b1) a))))
(check-sat)
