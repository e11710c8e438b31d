(declare-fun a () String)
(assert (str.in.re "VH(3C>bsIIVH" (re.* (str.to.re a))))
(check-sat)
