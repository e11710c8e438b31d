(declare-fun v126_0 () (_ BitVec 252))
(assert (= #b0 ((_ extract 182 182) (bvudiv (_ bv0 252) v126_0))))
(check-sat)
