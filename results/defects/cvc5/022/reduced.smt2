(set-option :mbqi true)
(assert (forall ((a (Array Int Int))) (< 0 1 (select a 0))))
(check-sat)
