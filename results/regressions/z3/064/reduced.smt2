(assert (forall ((a Real)) (= (/ 0.0 0.0 a) (/ a 0.0))))
(check-sat)
