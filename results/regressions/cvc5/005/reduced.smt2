(declare-fun a () (Array Int Int))
(declare-fun b () Int)
(assert (not (distinct (int.pow2 (select a b)) (select a 0))))
(check-sat)
