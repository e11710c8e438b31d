(assert (not (str.in_re "a" ((_ re.^ 0) (re.* re.allchar)))))
(check-sat)
