(declare-fun x0 () (Array Int Int))
(declare-fun x3 () Int)
(assert (forall ((q1 (Array Int Int))) (not (forall ((q2 Int)) (< 0 (select (store q1 x3 x3) (select (store x0 q2 x3) x3)))))))
(check-sat)
