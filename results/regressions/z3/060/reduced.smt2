(declare-fun a () (Array Int Int))
(assert (not (forall ((b Int) (c Int)) (< b (select a c)))))
(assert (forall ((b (Array Int Int))) (< (select b 0) 0)))
(check-sat)
