(declare-fun var0 () Int)
(assert (= "" (str.from_code var0)))
(assert (= (str.at "" var0) (str.at "a" var0)))
(check-sat)
