(declare-fun a () RoundingMode)
(assert (forall ((b (_ FloatingPoint 5 11))) (= ((_ fp.to_sbv 16) a b) #x0000)))
(check-sat)
