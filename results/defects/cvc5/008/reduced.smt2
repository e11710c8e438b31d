(assert (str.in_re "" ((_ re.loop 0 4) ((_ re.loop 0 4) ((_ re.loop 0 4) ((_ re.loop 0 4) (re.comp ((_ re.loop 0 4) ((_ re.loop 0 4) ((_ re.loop 0 4) ((_ re.loop 0 4) re.allchar)))))))))))
(check-sat)
