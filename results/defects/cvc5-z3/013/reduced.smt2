(declare-fun a () Real)
(assert (distinct (seq.unit (is_int a)) (seq.unit (is_int (+ a a)))))
(check-sat)
