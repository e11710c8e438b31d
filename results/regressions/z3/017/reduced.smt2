(declare-fun a () String)
(assert (str.in_re a (re.++ (re.* (str.to_re "a")) (re.++ (re.* (str.to_re "1")) (re.* (str.to_re "a"))))))
(assert (< 11 (str.len a)))
(check-sat)
