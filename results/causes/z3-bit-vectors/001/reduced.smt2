(declare-fun a () (_ BitVec 234))
(assert (= (_ bv1 134) ((_ extract 191 58) (bvsmod (_ bv1 234) a))))
(check-sat)
