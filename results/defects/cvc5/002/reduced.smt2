(declare-fun a () Int)
(declare-fun b () Int)
(assert (< (mod (* 1 a a) 85899) (- 0 (- 0 b 0 b))))
(check-sat)
