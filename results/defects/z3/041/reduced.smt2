(declare-fun a () String)
(assert (= (re.range "a" a) re.none))
(check-sat)
