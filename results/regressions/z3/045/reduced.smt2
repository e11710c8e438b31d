(assert (forall ((a (Array Int Int))) (distinct (lambda ((q1 Int)) q1) a)))
(check-sat)
