(define-fun candidate-053 ((p0 String) (p1 String) (p2 String)) Bool (! (and (str.< p0 (str.from_code (str.len (! p1 :not-literal)))) (str.prefixof (! p1 :not-literal) (! p2 :literal))) :assertions))
