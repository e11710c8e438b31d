(declare-fun a () String)
(declare-fun b () Bool)
(assert (str.in_re "a" (ite b re.allchar (re.range a "a"))))
(check-sat)
