(declare-fun a () Int)
(assert (forall ((b Int)) (= 0 (div 1 (div a b)))))
(check-sat)
