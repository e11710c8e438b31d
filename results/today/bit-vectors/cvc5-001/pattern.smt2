(define-fun individual-1291 ((p0 (_ BitVec 218)) (p1 (_ BitVec 218))) (_ BitVec 218) (! (bvsrem p0 p1) :or-wider))
