; More operators that only some solvers read. The table reads this file after the user's: stored runs know their scripts by
; the operators' numbers, so a new line in another built-in file would change those of the user's operators.
(theory Extensions :extension)

; Arithmetic.
(abs Real Real)
(rem Int Int Int)
(asin Real Real)
(acos Real Real)
(atan Real Real)
(sinh Real Real)
(cosh Real Real)
(tanh Real Real)
(csc Real Real)
(sec Real Real)
(cot Real Real)
(arccsc Real Real)
(arcsec Real Real)
(arccot Real Real)

; Z3's cardinality constraints, bits, characters and regular expressions.
((_ at-most k) Bool Bool Bool :pairwise)
((_ at-least k) Bool Bool Bool :pairwise)
((_ bit2bool i) (_ BitVec m) Bool :where ((< i m)))
(char.<= Unicode Unicode Bool)
(char.to_int Unicode Int)
(char.is_digit Unicode Bool)
(re.reverse RegLan RegLan)

; Z3's finite sets.
(par (A) (set.empty (FiniteSet A)))
(par (A) (set.union (FiniteSet A) (FiniteSet A) (FiniteSet A)))
(par (A) (set.intersect (FiniteSet A) (FiniteSet A) (FiniteSet A)))
(par (A) (set.difference (FiniteSet A) (FiniteSet A) (FiniteSet A)))
(par (A) (set.in A (FiniteSet A) Bool))
(par (A) (set.subset (FiniteSet A) (FiniteSet A) Bool))
(par (A) (set.size (FiniteSet A) Int))
(set.range Int Int (FiniteSet Int))

; Bags and nullable values of cvc5.
(par (A) (bag.choose (Bag A) A))
(par (A) (nullable.null (Nullable A)))
(par (A) (nullable.some A (Nullable A)))
(par (A) (nullable.val (Nullable A) A))
(par (A) (nullable.is_null (Nullable A) Bool))
(par (A) (nullable.is_some (Nullable A) Bool))
