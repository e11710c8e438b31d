(set-option :produce-proofs true)
(declare-fun a () String)
(assert (>= (seq.last_indexof a "a") (- 1)))
(check-sat)
