(declare-fun a () Real)
(assert (exists ((b Real)) (distinct (= 1.0 b) (= a (sin 1.0)))))
(check-sat)
