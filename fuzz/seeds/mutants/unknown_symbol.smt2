(declare-thing x Int)
(assert (= x 1))
(assert (let ((x 1)) (> x 0)))
(check-sat)
