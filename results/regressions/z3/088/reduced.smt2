(declare-fun a () (Seq Bool))
(declare-fun b () Int)
(assert (seq.nth (seq.unit (= a (seq.unit true))) b))
(check-sat)
