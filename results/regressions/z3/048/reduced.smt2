(declare-fun a (Int) Bool)
(declare-fun b () Int)
(assert (forall ((c Int)) (! (> (* c 2) b) :pattern ((a c)))))
(check-sat)
