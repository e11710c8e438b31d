(declare-datatypes ((P 0)) (((mk (fst Int)))))(declare-const p P)
(assert (> 1 0))
(assert (forall ((|| Int)) (match p (((mk h) (> || h))))))
(check-sat)
