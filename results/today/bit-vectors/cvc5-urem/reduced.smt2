(declare-fun a () (_ BitVec 222))
(declare-fun b () (_ BitVec 222))
(assert (= (bvurem a b) (_ bv0 222)))
(check-sat)
