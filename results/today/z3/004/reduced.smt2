(declare-fun a () String)
(declare-fun b () Bool)
(assert (str.< (str.replace (ite b "a<" "a") "" "a") a))
(check-sat)
