(declare-fun a () (_ BitVec 1))
(declare-fun b () (_ BitVec 2))
(assert (bvsgt #b0 ((_ extract 1 1) (bvadd ((_ zero_extend 1) a) b))))
(check-sat)
