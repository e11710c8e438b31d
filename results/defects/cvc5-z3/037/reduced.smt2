(declare-fun a () Real)
(assert (not (is_int (/ 0.0 0.0))))
(assert (is_int (/ 0.0 a)))
(check-sat)
