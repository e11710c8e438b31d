(declare-fun x0 () (Seq Int))
(declare-fun var0 () (Seq Int))
(assert (not (distinct x0 var0)))
(check-sat-using (then (or-else smtfd skip) smt))
