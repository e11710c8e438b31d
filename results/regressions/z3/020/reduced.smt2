(assert (forall ((a String)) (= re.allchar (re.range a a))))
(check-sat)
