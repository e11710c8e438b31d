(assert (forall ((a String)) (= (str.to_re a) re.allchar)))
(check-sat)
