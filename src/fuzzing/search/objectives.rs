//! The objectives of a script, and the only place that knows which way each of them points.

/// What was measured of a script, in natural units and directions.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Measured {
    /// Target CPU seconds, clipped at the limit.
    pub target_seconds: f64,
    /// Eq. 1, from 0 to twice the limit.
    pub t_score: f64,
    /// Coverage reward (Algorithm 2), 0 or more.
    pub coverage_score: f64,
    /// Eq. 2 without its minus: 1 or more, smaller is better.
    pub complexity: f64,
}

/// Whether one point is better in some objective and worse in none. **All are maximised.**
pub(crate) fn dominates<P: AsRef<[f64]>>(one: &P, other: &P) -> bool {
    let pairs = || one.as_ref().iter().zip(other.as_ref());
    pairs().all(|(mine, theirs)| mine >= theirs) && pairs().any(|(mine, theirs)| mine > theirs)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn dominance_needs_one_strictly_better_and_none_worse() {
        let a = [1.0, 2.0, -3.0];
        assert!(!dominates(&a, &a));
        assert!(dominates(&a, &[1.0, 2.0, -4.0]));
        assert!(!dominates(&a, &[0.0, 0.0, -2.0]));
        assert!(!dominates(&[0.0, 9.0, -9.0], &a));
    }
}
