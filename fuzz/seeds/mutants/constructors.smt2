(declare-datatypes ((L 0)) (((nil) (cons (head Int) (tail L)))))(declare-const l L)
(assert (let ((nil 1) (cons 2)) (> nil cons)))
(assert (= (head (cons 1 nil)) (match l ((nil 0) ((cons nil t) nil)))))
(check-sat)
