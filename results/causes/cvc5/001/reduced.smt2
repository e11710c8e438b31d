(declare-fun a () String)
(assert (not (str.in_re a (re.+ (re.comp re.none)))))
(check-sat)
