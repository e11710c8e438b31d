(assert (forall ((a (_ BitVec 16))) (not (forall ((b (_ BitVec 16))) (ite (= (bvcomp a b) #b1) false true)))))
(check-sat)
