(assert (= 0 (default (lambda ((q0 Int)) q0))))
(check-sat)
