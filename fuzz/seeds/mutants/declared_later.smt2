(assert (= @v 1))
(declare-const @v Int)
(assert (= @v 2))
(check-sat)
