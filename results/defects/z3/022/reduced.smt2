(declare-fun a (RoundingMode) (_ FloatingPoint 8 24))
(declare-fun b () RoundingMode)
(assert (fp.eq (_ NaN 8 24) (a b)))
(check-sat)
