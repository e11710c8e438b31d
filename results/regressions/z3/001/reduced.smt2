(declare-fun a () String)
(assert (= (str.++ a "a") (str.from_code (str.len a))))
(check-sat)
