(declare-fun a () (_ BitVec 124))
(assert (= #b0111111111011010 ((_ extract 17 2) (bvurem a a))))
(check-sat)
