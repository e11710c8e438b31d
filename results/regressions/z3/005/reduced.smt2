(declare-fun a () String)
(assert (not (str.is_digit (str.replace "0" a "0c"))))
(check-sat)
