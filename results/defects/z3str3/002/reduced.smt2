(declare-fun a () Int)
(assert (= 1 (str.len (int.to.str a))))
(check-sat)
