(declare-const p Bool)
(assert (or p true))
(declare-thing true)
(check-sat)
