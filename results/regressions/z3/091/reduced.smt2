(declare-fun a () Int)
(declare-fun b () Bool)
(assert (not (exists ((c Int)) (< a (+ c c)))))
(check-sat-assuming (b))
