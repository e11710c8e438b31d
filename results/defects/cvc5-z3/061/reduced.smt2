(declare-fun a () (_ BitVec 32))
(assert (= (bv2nat a) 1))
(check-sat)
