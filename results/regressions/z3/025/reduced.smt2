(declare-fun a (Int Int) Int)
(declare-fun b () Int)
(assert (forall ((c Int) (d Int)) (! (forall ((e Int) (f Int)) (! (> (* b 795) (abs c)) :pattern ((a e f)))) :pattern ((a c d)))))
(check-sat)
