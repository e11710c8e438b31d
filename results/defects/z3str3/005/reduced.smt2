(declare-fun a () String)
(assert (str.in.re "a(3C>bsIIVH" (re.loop (str.to.re a) 3)))
(check-sat)
