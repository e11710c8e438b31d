(declare-fun a () (Array RoundingMode RoundingMode))
(assert (= (select a (select a RTP)) RTP))
(check-sat)
