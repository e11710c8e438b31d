(declare-fun a () String)
(assert (= re.none (re.range "a" a)))
(check-sat)
