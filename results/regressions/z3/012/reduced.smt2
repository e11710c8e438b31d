(declare-fun a () String)
(assert (str.in_re a ((_ re.loop 1) (re.range "a" a))))
(check-sat)
