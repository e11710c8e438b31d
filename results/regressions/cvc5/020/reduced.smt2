(declare-fun a () (Set Int))
(assert (set.member (int.pow2 (set.choose a)) (set.minus a (set.singleton 1))))
(check-sat)
