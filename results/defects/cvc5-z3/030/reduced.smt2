(declare-fun a () (_ BitVec 16))
(declare-fun b () Bool)
(assert (or b (exists ((c (_ BitVec 16))) (forall ((d (_ BitVec 16))) (bvsmulo a (bvadd d c a))))))
(check-sat)
