(declare-fun a () (_ BitVec 468))
(assert (= (_ bv1 268) ((_ extract 383 116) (bvsmod a (_ bv0 468)))))
(check-sat)
