(set-option :mbqi-enum true)
(assert (not (and (distinct (str.to_re "a") re.allchar) (distinct (str.to_re "") ((_ re.^ 5) (re.comp re.allchar))))))
(check-sat)
