(declare-datatypes ((a 0)) (((b (c RegLan)) (d (e Bool)))))
(declare-fun f () a)
(assert (str.in_re "" (c (d ((_ is b) f)))))
(check-sat)
