(declare-fun a () Int)
(assert (not (> (int.pow2 (int.pow2 a)) a)))
(check-sat)
