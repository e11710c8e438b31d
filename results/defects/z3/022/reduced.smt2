(declare-fun x0 () String)
(assert (str.in_re "00ba1c" (re.+ (str.to_re x0))))
(check-sat)
