(assert (forall ((a (_ BitVec 2)) (b (_ BitVec 2))) (= (bvsmod (bvor (bvsmod a b) b) b) #b00)))
(check-sat)
