(define-fun individual-803 ((p0 String)) String (str.from_int (str.to_code (! p0 :not-literal))))
