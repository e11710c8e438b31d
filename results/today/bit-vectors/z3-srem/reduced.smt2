(declare-fun a () (_ BitVec 218))
(assert (= (bvsrem (_ bv0 218) a) (_ bv0 218)))
(check-sat)
