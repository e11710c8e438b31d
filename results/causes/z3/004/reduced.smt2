(declare-fun a () String)
(assert (= (str.from_code (str.len a)) "a"))
(assert (not (str.in_re a (re.* (str.to_re "c")))))
(check-sat)
