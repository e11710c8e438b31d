(declare-fun a () (_ BitVec 19))
(assert (= 1 (sbv_to_int a)))
(check-sat)
