(declare-fun a (Real) Bool)
(declare-fun b () Int)
(assert (forall ((c Int) (d Int)) (forall ((e Real)) (! (not (> (- b d) c)) :pattern ((a e))))))
(check-sat)
