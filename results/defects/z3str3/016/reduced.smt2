(set-logic QF_S)
(declare-fun a () String)
(assert (= (str.len a) (* 384 (* 384 384))))
(check-sat)
