(declare-datatypes ((a 0)) (((b (c RegLan)) (d (e RegLan)))))
(declare-fun f () a)
(assert (= f (d (c f))))
(check-sat)
