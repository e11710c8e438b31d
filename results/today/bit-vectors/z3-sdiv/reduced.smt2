(declare-fun a () (_ BitVec 228))
(assert (= (_ bv0 52) ((_ extract 101 50) (bvsdiv a a))))
(check-sat)
