(declare-fun a () (_ BitVec 117))
(assert (= #x0001 ((_ extract 88 73) (bvsrem a a))))
(check-sat)
