(declare-fun a () Real)
(assert (forall ((b Real)) (> (/ (- a) a) (/ a (- b)))))
(check-sat)
