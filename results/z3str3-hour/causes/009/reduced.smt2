(declare-fun a () String)
(declare-fun b () String)
(assert (str.in.re (str.++ a b) (re.+ (str.to.re "00"))))
(check-sat)
