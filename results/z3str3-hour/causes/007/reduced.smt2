(declare-fun a () String)
(declare-fun b () Int)
(assert (= (str.substr a 0 b) "a"))
(check-sat)
