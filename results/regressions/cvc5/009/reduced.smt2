(declare-fun a () Int)
(assert (not (forall ((b Int)) (< (int.log2 b) 0 (int.log2 (int.log2 a))))))
(check-sat)
