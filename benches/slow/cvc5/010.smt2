(declare-fun a () String)
(declare-fun b () Int)
(assert (str.< (str.++ a (str.from_int b)) a))
(check-sat)
