(define-fun individual-29 ((p0 String)) String (str.from_int (str.len (! p0 :not-literal))))
