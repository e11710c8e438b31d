(declare-fun a () (_ BitVec 8))
(assert (not (exists ((b (_ BitVec 8))) (= (bvsmod (bvsmod a b) b) #b00000001))))
(check-sat)
