(declare-fun a () String)
(declare-fun b () String)
(assert (str.contains (str.++ "rKu+" a) b))
(check-sat)
