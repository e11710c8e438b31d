(define-fun individual-4764 ((p0 String) (p1 Int)) Bool (str.< (str.++ (! p0 :not-literal) (str.from_int (! p1 :not-literal))) (! p0 :not-literal)))
