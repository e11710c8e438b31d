(declare-fun f (Int) Int)(declare-const a (Array Int Int))
(assert (= f a))
(assert (= (select f 0) 1))
(check-sat)
