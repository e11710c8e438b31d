(declare-datatypes ((a 0)) (((b (c RegLan)))))
(declare-fun d () a)
(assert (not (forall ((e RegLan)) (= d (b e)))))
(check-sat)
