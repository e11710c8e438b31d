(declare-fun a () String)
(assert (not (str.in_re a (re.++ (str.to_re (ite (str.in_re a (re.+ (str.to_re "a"))) "" "a")) (re.+ (str.to_re "a"))))))
(check-sat)
