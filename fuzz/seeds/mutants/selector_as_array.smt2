(declare-datatypes ((P 0)) (((mk (fst Int)))))
(declare-const a (Array P Int))(declare-const b (Array Int P))(declare-const c (Array P Bool))
(assert (and (= fst a) (= mk b) (= is-mk c)))
(check-sat)
