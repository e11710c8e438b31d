(declare-fun a () String)
(assert (distinct 1 (str.indexof (str.++ "a" a "a") a 1)))
(check-sat)
