(define-fun candidate-068 ((p0 String) (p1 String) (p2 Int)) String (str.from_code (str.indexof (! p0 :not-literal) p1 p2)))
