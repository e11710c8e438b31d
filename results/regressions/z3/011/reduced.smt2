(declare-fun a () String)
(assert (distinct (re.range "a" a) re.allchar))
(check-sat)
