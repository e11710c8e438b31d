(
  (define-fun a () (_ BitVec 4) #b1000)
)
