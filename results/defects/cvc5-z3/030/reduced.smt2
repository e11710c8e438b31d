(declare-fun a () Real)
(assert (> 0.0 (/ (/ a (/ 2.0 a)) (/ 0.0 0.0))))
(assert (> (/ 1.0 a) a))
(check-sat)
