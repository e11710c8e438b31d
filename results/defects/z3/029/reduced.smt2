(set-option :sat.euf true)
(declare-fun a () Real)
(assert (distinct 0.0 (/ (/ 1.0 (- 1.0 0.0)) a) 1.0))
(check-sat-using (then (or-else pb2bv skip) smt))
