(declare-fun a () (_ BitVec 1))
(assert (forall ((b (_ BitVec 1))) (= b (bvsmod a (bvor a b)))))
(check-sat)
