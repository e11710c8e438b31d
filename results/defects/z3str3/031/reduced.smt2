(declare-fun a () String)
(declare-fun b () Int)
(assert (= b (* 48 (* (str.len (str.at a (* 48 b))) 48))))
(check-sat)
