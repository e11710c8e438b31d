(declare-fun a () (_ BitVec 436))
(declare-fun var0 () (_ BitVec 436))
(assert (bvumulo var0 a))
(check-sat)
