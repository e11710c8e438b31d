(define-fun individual-495 ((p0 String)) Bool (str.< (str.++ (! p0 :not-literal) "b") (str.++ (! p0 :not-literal) "aa" (! p0 :not-literal) (! p0 :not-literal))))
