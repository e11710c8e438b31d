(declare-fun a (String Int) String)
(assert (= (a "" 0) ""))
(assert (forall ((b String)) (str.prefixof b (a (a "" 1) 0))))
(check-sat)
