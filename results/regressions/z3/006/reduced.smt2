(declare-fun a () Int)
(declare-fun b () Bool)
(assert (forall ((c (Array Int Bool))) (= (store c 0 false) (store c a b))))
(check-sat)
