(declare-fun a () String)
(assert (= (str.indexof (str.++ a "a") a 0) 1))
(check-sat)
