(declare-fun a () (_ BitVec 149))
(declare-fun b () (_ BitVec 176))
(assert (bvslt b ((_ zero_extend 27) (bvurem a a))))
(check-sat)
