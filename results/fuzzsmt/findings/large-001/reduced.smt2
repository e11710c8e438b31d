(declare-fun a () (_ BitVec 2))
(declare-fun b () (_ BitVec 1))
(assert (= #b01 (bvnor ((_ sign_extend 1) b) a)))
(check-sat)
