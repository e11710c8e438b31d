(declare-datatypes ((L 0)) (((nil) (cons (head Int) (tail L)))))(declare-const l L)
(assert (let ((head (head l))) (> head 2)))
(assert (= (head l) (match l (((cons head tail) (+ head 1)) (nil 0)))))
(check-sat)
