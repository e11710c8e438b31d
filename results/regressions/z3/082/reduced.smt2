(declare-fun x5 () String)
(define-fun var0 () Int (str.to_int x5))
(minimize var0)
(check-sat)
