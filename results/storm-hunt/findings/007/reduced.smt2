(declare-fun a () Int)
(assert (= "-" (str.++ (str.substr "k" 0 a) "-" (str.substr "k" 0 a))))
(check-sat)
