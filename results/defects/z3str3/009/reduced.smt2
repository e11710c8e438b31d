(declare-fun a () String)
(declare-fun b () Int)
(assert (= 0 (str.len (str.substr a b 1))))
(check-sat)
