(declare-fun a () Bool)
(assert (or a (not (forall ((b RegLan)) (= (str.to_re "") (ite a b re.allchar))))))
(check-sat)
