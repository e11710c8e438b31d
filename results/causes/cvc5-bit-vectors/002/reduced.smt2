(declare-fun a () (_ BitVec 436))
(assert (bvumulo ((_ sign_extend 435) #b1) a))
(check-sat)
