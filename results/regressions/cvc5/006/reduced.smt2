(set-logic QF_NRA)
(declare-fun a () Real)
(assert (> a (- (/ a (/ 1.5 a a) a))))
(check-sat)
