(assert (not (and false (not (and false true)))))
(assert (not (and false true)))
(check-sat-using (then dom-simplify smt))
