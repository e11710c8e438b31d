(set-option :produce-models true)
(declare-fun a () Int)
(assert (distinct #b0000000000 (bvmul (bvsdiv #b0000000000 (bvmul (bvmul #b1111101010 #b1111101010) ((_ int2bv 10) (* a a)))) ((_ int2bv 10) (* a a)))))
(check-sat)
