(declare-fun a () Int)
(declare-fun b () String)
(assert (not (< 0 (str.indexof (str.++ "0" b) "a" a))))
(check-sat)
