(declare-fun a () String)
(define-fun-rec r0 ((q0 Int)) RegLan (re.range a ""))
(assert (str.in_re a (r0 1)))
(check-sat)
