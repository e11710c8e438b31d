(declare-fun a () Real)
(declare-fun b () Real)
(assert (forall ((c Real)) (> (- (* a c) b) c)))
(check-sat)
