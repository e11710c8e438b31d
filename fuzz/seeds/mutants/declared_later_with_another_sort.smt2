(assert (= own.x 1))
(declare-const own.x Bool)
(assert (not own.x))
(check-sat)
