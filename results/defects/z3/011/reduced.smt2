(declare-fun a () Int)
(push 1)
(assert (not (exists ((b Int)) (> b (- a b)))))
(check-sat)
