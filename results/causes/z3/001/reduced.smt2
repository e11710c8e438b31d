(declare-fun a () String)
(assert (not (str.in_re (str.from_int (str.len a)) re.allchar)))
(check-sat)
