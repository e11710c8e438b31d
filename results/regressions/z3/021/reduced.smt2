(declare-fun x0 () Int)
(define-fun var0 () Int (div x0 (- x0)))
(maximize var0)
(check-sat)
