(declare-fun a (RegLan) RegLan)
(declare-fun b (RegLan) Bool)
(assert (not (forall ((c RegLan)) (b (a c)))))
(check-sat)
