(set-option :mbqi true)
(assert (forall ((a (Array Int Int))) (= 0 (str.to_code (str.at "a" (select a 0))) 0)))
(check-sat)
