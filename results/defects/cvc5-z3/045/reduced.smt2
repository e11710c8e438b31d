(declare-fun a () (_ BitVec 43))
(assert (not (exists ((b (_ BitVec 43))) (= (bvand b (_ bv65536 43)) (bvsub b a)))))
(check-sat)
