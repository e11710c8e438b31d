(assert (str.< "0" "a"))
(check-sat)
