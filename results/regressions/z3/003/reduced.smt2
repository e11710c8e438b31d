(declare-fun a () String)
(assert (= (re.range a a) re.allchar))
(check-sat)
