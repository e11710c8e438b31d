(declare-fun var2 () RegLan)
(assert (distinct re.allchar var2))
(check-sat-using (then (or-else smtfd skip) smt))
