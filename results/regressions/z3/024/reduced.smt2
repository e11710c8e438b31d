(declare-fun a (RegLan) String)
(assert (exists ((b RegLan)) (= (a re.allchar) (a b))))
(check-sat)
