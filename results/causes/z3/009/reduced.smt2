(declare-fun var0 () String)
(assert (str.in_re var0 (re.++ (re.+ (str.to_re ":aJ")) (re.++ (re.+ (str.to_re "-oo")) (re.++ (re.+ (str.to_re "'E")) (re.+ (str.to_re "Qu")))))))
(assert (<= (str.len var0) 26))
(check-sat)
