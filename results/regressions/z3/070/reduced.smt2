(declare-fun a () Real)
(declare-fun b () Bool)
(assert (or (not (< (* a a) (cos a))) b))
(check-sat)
