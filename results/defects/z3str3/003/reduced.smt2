(declare-fun a () String)
(assert (str.in.re a (re.* (str.to.re "a"))))
(assert (str.in.re a (re.* (str.to.re "2"))))
(check-sat)
