(declare-fun a () String)
(assert (= re.allchar (str.to_re a)))
(check-sat)
