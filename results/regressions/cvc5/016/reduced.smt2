(declare-fun a () Int)
(declare-fun b () Int)
(assert (distinct b (+ (* 2 a) (* (- 1) (int.pow2 b)) (* a a))))
(check-sat)
