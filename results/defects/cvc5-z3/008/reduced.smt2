(set-option :produce-proofs true)
(assert (exists ((a (_ BitVec 16))) (exists ((b (_ BitVec 16))) (distinct #x0000 (bvsrem b a)))))
(check-sat)
