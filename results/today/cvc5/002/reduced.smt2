(declare-fun a () Int)
(assert (str.in_re (str.from_int a) (re.+ (str.to_re "a"))))
(check-sat)
