(declare-fun a () Int)
(declare-fun b () Int)
(assert (forall ((c Int)) (> a (* b c))))
(check-sat)
