(declare-datatypes ((a 0)) (((b (c Int)) (d))))
(assert (forall ((e a)) (> (c e) 0)))
(check-sat)
