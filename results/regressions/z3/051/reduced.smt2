(declare-fun a () String)
(assert (str.in_re a (re.++ re.allchar (re.range a a))))
(check-sat)
