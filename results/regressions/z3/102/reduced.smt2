(declare-fun a () (Seq Int))
(declare-fun b () (Seq Int))
(assert (= a (seq.at b (ite (seq.contains a b) 1 0))))
(check-sat-assuming (true))
