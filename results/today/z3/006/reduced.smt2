(declare-fun a () String)
(declare-fun b () Int)
(assert (not (str.<= a (str.++ (str.from_code b) a))))
(check-sat)
