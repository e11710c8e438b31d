(declare-fun a ((_ BitVec 112)) Bool)
(declare-fun b () (_ BitVec 112))
(assert (a (bvudiv #x0000000000000000000000000000 (bvudiv #x0000000000000000000000000000 b))))
(check-sat)
