(set-option :produce-proofs true)
(declare-fun a () Int)
(assert (= "a" (str.from_code a)))
(check-sat)
