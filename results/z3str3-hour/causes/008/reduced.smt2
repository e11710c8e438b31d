(declare-fun a () String)
(assert (< 1 (str.indexof a "a" 0)))
(check-sat)
