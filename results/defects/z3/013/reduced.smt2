(declare-fun x0 () String)
(declare-fun x1 () String)
(assert (not (= (re.range x0 x1) (re.inter (re.range x1 x1) (str.to_re "c")))))
(check-sat)
