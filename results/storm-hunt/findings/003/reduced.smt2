(set-option :produce-models true)
(assert (str.< "" ""))
(check-sat)
(get-model)
