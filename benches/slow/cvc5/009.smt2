(declare-fun a () String)
(assert (str.< "a" (str.replace (str.from_code (str.to_code a)) a "")))
(check-sat)
