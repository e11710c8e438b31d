//! Scripts that Z3 5.4.2 answers at once and 5.5.0 does not.
//!
//! 5.5.0 needs over 10 s for each slow one on a quick machine. A script that it answers or gives up
//! on after a second would change its verdict with the machine.

/// Slow because of `str.in_re`.
pub(crate) const SLOW: &str = "(declare-const a String)\
    (assert (str.in_re (str.++ a \"a\") (re.* (str.to_re a))))(check-sat)";

/// Slow because of `str.to_int`, also in the string solver.
pub(crate) const ALSO_SLOW: &str = "(declare-const a String)\
    (assert (distinct (str.to_int a) (str.to_int (str.++ a a))))(check-sat)";

pub(crate) const GIVES_UP_ON_STRINGS: &str = "(declare-const a String)\
    (assert (=> (str.contains \"01\" a) false))(assert (= 0 (str.len a)))(check-sat)";

pub(crate) const GIVES_UP_ON_SEQUENCES: &str = "(declare-const a Int)(declare-const b (Seq Int))\
    (assert (not (seq.contains b (seq.++ b (seq.extract b 1 a)))))(check-sat)";
