(declare-fun a () String)
(assert (distinct (str.to_int a) (str.to_int (str.++ a a))))
(check-sat)
