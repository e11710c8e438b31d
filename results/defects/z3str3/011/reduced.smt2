(declare-fun a () String)
(assert (> (str.indexof a "a" 0) 0))
(check-sat)
