(declare-fun a () String)
(declare-fun b () Int)
(assert (str.contains (str.from_code b) (str.from_int (str.len a))))
(check-sat)
