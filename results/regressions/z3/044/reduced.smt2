(declare-datatypes ((a 0)) (((b) (c (d RegLan)))))
(declare-fun e () a)
(assert (forall ((f RegLan)) (distinct e (c f))))
(check-sat)
