(declare-fun x2 () (_ BitVec 128))
(assert (forall ((q0 (_ BitVec 128))) (not (distinct (bvadd (bvadd x2 q0 q0) (bvadd x2 q0 (bvneg (bvadd (bvadd x2 q0 q0) (bvadd x2 q0 (_ bv0 128)))))) (_ bv0 128)))))
(check-sat)
