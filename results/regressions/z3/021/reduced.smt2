(assert (not (forall ((a (Array Int Int))) (distinct a (store (lambda ((q2 Int)) q2) 0 0)))))
(check-sat)
