(declare-fun var1 () (_ BitVec 8))
(assert (forall ((q0 (_ BitVec 8)) (q1 (_ BitVec 8))) (distinct (ite (not (forall ((q0 (_ BitVec 8)) (q1 (_ BitVec 8))) (distinct (bvxnor q0 (bvadd #x01 (bvsdiv var1 (bvsdiv q1 var1)))) q1))) var1 (bvand q1 var1)) q1)))
(check-sat)
