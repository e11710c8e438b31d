(assert (< 0.0 (arcsec (arctan 0.0))))
(check-sat)
