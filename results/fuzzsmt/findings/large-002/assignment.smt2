(
  (define-fun a () (_ BitVec 1) #b0)
  (define-fun b () (_ BitVec 2) #b10)
)
