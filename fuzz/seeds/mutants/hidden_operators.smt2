(declare-const abs Int)
(assert (or true (> abs 0)))
(assert (let ((true 1)) (> true 0)))
(check-sat)
