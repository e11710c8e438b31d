(declare-datatypes ((a 0)) (((b) (c (d (Seq Int))) (e (f a)))))
(declare-fun g () (Seq Int))
(assert (not (exists ((h a)) (seq.suffixof (d h) g))))
(check-sat)
