(declare-fun a (RegLan) Bool)
(assert (not (forall ((b String)) (a (re.range "a" b)))))
(assert (a re.allchar))
(check-sat)
