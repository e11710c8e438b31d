(
  (define-fun a () (_ BitVec 1) #b1)
)
