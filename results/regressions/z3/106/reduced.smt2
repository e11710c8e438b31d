(declare-fun a () Real)
(assert (= 0.0 (cos (acos a))))
(check-sat)
