(declare-fun a () String)
(assert (> (str.to_int a) 0))
(assert (= (str.replace a "a" "") (str.++ a a)))
(check-sat)
