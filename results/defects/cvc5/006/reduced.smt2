(declare-fun a () Int)
(declare-fun b () (_ BitVec 32))
(assert (distinct (bvudiv b (ite (= 3.0 (to_real a)) #x00000001 b)) (bvudiv b (ite (= a 3) #x00000001 b))))
(check-sat)
