(define-fun-rec r0 ((q0 RegLan) (q1 Int)) RegLan (ite false re.allchar (re.++ (r0 (re.++ re.allchar q0) 0) re.allchar)))
(assert (str.in_re "" (r0 re.allchar 1)))
(check-sat)
