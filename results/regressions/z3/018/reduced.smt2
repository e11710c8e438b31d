(assert (= (store (lambda ((q0 Int) (q1 Int)) q1) 0 0 1) (store (store (lambda ((q0 Int) (q1 Int)) q1) 0 0 1) 1 1 1)))
(check-sat)
