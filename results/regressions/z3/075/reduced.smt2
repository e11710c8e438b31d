(declare-fun a () Int)
(push 1)
(assert (forall ((b RegLan)) (str.contains (str.from_code a) "a")))
(check-sat)
