(define-fun candidate-019 ((p0 Int) (p1 String) (p2 String)) Bool (= p0 (str.indexof p1 (! p2 :not-literal) p0)))
