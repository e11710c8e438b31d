(declare-fun a () Real)
(check-sat)
(assert (forall ((b Real)) (distinct (- b) a)))
(check-sat)
