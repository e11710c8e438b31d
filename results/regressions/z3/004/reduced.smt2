(declare-fun a () String)
(assert (str.in_re a ((_ re.^ 3) (str.to_re a))))
(check-sat)
