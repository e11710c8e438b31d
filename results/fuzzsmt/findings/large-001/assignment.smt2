(
  (define-fun a () (_ BitVec 2) #b10)
  (define-fun b () (_ BitVec 1) #b0)
)
