(set-logic QF_LRA)
(assert (= 1 (abs 2)))
(check-sat)
