(declare-fun a () Real)
(assert (forall ((b Real)) (is_int (* a b))))
(check-sat)
