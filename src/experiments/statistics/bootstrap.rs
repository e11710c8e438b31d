//! How sure a median is: percentile bootstrap (Efron).

use rand::{RngExt, SeedableRng};
use rand_xoshiro::Xoshiro256PlusPlus;

use super::quantile::{median, of_sorted};
use msf_support::order::Order;

/// Samples that are drawn: enough for two stable digits of a 95 % interval.
const RESAMPLES: usize = 10_000;
/// The seed: the same runs give the same table.
const SEED: u64 = 0x5eed;

#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) struct Interval {
    /// Its lower end.
    pub low: f64,
    /// Its upper end.
    pub high: f64,
}

/// The 95 % interval of the median, from the 2.5 % to the 97.5 % quantile of the medians of samples
/// drawn from `values` with replacement. Of fewer than six values it is about their range, and says
/// no more than that; `None` of nothing.
pub(crate) fn median_interval(values: &[f64]) -> Option<Interval> {
    if values.is_empty() {
        return None;
    }
    let mut rng = Xoshiro256PlusPlus::seed_from_u64(SEED);
    let mut medians: Vec<f64> = (0..RESAMPLES)
        .filter_map(|_| {
            let drawn: Vec<f64> =
                values.iter().map(|_| values[rng.random_range(0..values.len())]).collect();
            median(&drawn)
        })
        .collect();
    medians.order_by(f64::total_cmp);
    Some(Interval { low: of_sorted(&medians, 0.025)?, high: of_sorted(&medians, 0.975)? })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn of_few_values_it_is_their_range() {
        assert_eq!(median_interval(&[]), None);
        assert_eq!(median_interval(&[2.0]), Some(Interval { low: 2.0, high: 2.0 }));
        assert_eq!(median_interval(&[3.0, 1.0, 2.0]), Some(Interval { low: 1.0, high: 3.0 }));
    }

    #[test]
    fn it_agrees_with_the_exact_distribution_of_the_median() {
        // Of 1 to 25, the median of a resample is at most k if at least 13 draws are: a binomial
        // tail. It passes 2.5 % at 8 (3.0 %; at 7, 1.0 %) and, by symmetry, 97.5 % at 18 (97.0 % up
        // to 17).
        let values: Vec<f64> = (1..=25).map(f64::from).collect();
        assert_eq!(median_interval(&values), Some(Interval { low: 8.0, high: 18.0 }));
    }
}
