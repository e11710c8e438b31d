(declare-datatypes ((a 0)) (((b (c RegLan)) (d))))
(declare-fun e () a)
(assert ((_ is b) e))
(check-sat)
