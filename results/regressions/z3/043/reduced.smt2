(declare-fun a () Int)
(assert (not (distinct (store (lambda ((q0 Int)) q0) 0 0) ((as const (Array Int Int)) 0))))
(assert (> (abs a) 0))
(check-sat)
