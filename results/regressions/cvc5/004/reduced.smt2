(declare-fun a () Int)
(declare-fun b () Int)
(assert (< (int.log2 a) (int.log2 b)))
(check-sat)
