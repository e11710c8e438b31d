//! What two solvers did on a script by their own counters and by breakpoints. Neither needs an
//! instrumented build.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};

use crate::coverage::Rarity;
use crate::trace::share;

/// About what reading a script costs. It is added to both sides, so that the ratio of two trivial
/// runs says nothing.
const BASE_WORK: f64 = 200.0;
/// The ends of the names of Z3's and cvc5's counters of all work.
const WORK: [&str; 2] = ["rlimit-count", "resourceUnitsUsed"];

/// The order of the fields is a stored format.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Behaviour {
    /// The work of target and reference, if the reference was asked and answered.
    pub work: Option<[u64; 2]>,
    /// For each counter of the target, a hash of its name and its power of four; sorted.
    pub features: Vec<u16>,
    /// The addresses of the rare blocks that the target has reached; sorted. The log keeps them
    /// behind the other fields.
    #[serde(skip)]
    pub blocks: Vec<u32>,
}

/// The count of all work among a run's counters.
pub fn work_in(counters: &BTreeMap<String, u64>) -> Option<u64> {
    counters
        .iter()
        .find(|(name, _)| WORK.iter().any(|it| name.ends_with(it)))
        .map(|(_, work)| *work)
}

impl Behaviour {
    pub fn new(work: Option<[u64; 2]>, counters: &BTreeMap<String, u64>) -> Self {
        // cvc5 has hundreds of counters that only grow with the script.
        let tells = |name: &str| {
            if name.contains("::") { name.contains("inferences") } else { !name.contains("alloc") }
        };
        let feature =
            |(name, value): (&String, &u64)| {
                let power = value.checked_ilog(4).filter(|_| tells(name))?;
                Some(name.bytes().fold(power as u16, |hash, byte| {
                    hash.wrapping_mul(31).wrapping_add(byte.into())
                }))
            };
        let mut features: Vec<u16> = counters.iter().filter_map(feature).collect();
        features.sort_unstable();
        features.dedup();
        Behaviour { work, features, blocks: Vec::new() }
    }

    /// The target's work divided by the reference's; 0 if that is not known.
    pub fn work_ratio(&self) -> f64 {
        self.work.map_or(0.0, |[target, reference]| {
            (target as f64 + BASE_WORK) / (reference as f64 + BASE_WORK)
        })
    }

    fn indices(&self) -> impl Iterator<Item = usize> {
        self.features.iter().map(|&feature| feature.into())
    }

    /// Eq. 3 on features in place of the lines of traces.
    pub fn similarity(&self, other: &Behaviour) -> f64 {
        similarity(&self.features, &other.features)
    }

    /// The same on rare blocks.
    pub fn similarity_of_blocks(&self, other: &Behaviour) -> f64 {
        similarity(&self.blocks, &other.blocks)
    }
}

fn similarity<T: Ord>(one: &[T], other: &[T]) -> f64 {
    let (short, long) = if one.len() < other.len() { (one, other) } else { (other, one) };
    let shared = short.iter().filter(|it| long.binary_search(it).is_ok()).count();
    share(shared as u64, (one.len() as u64, other.len() as u64))
}

/// The coverage score of each: a feature is worth 1, which all who have it share.
pub fn rarities(all: &[&Behaviour]) -> Vec<f64> {
    let rarity = Rarity::of_indices(all.iter().flat_map(|it| it.indices()));
    all.iter().map(|it| rarity.score_indices(it.indices())).collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::solver::statistics::statistics;

    #[test]
    fn counters_of_the_same_magnitude_are_one_feature() {
        let [one, other] = [
            "(:conflicts 5 :seq-branch 1 :num-allocs 9 :restarts 0)",
            "(:conflicts 15 :seq-branch 4)",
        ]
        .map(|it| Behaviour::new(None, &statistics(it)));
        assert_eq!((one.similarity(&other), one.similarity(&one)), (0.5, 1.0));
        assert_eq!(rarities(&[&one, &other, &Behaviour::default()]), [1.5, 1.5, 0.0]);
    }

    #[test]
    fn work_is_found_among_the_counters_of_z3_and_cvc5() {
        let works = ["(:rlimit-count 7)", r#"(("resource::resourceUnitsUsed" 9))"#, ""]
            .map(|it| work_in(&statistics(it)));
        assert_eq!(works, [Some(7), Some(9), None]);
    }

    #[test]
    fn only_much_work_gives_a_high_ratio() {
        let ratio = |work| Behaviour { work, ..Behaviour::default() }.work_ratio();
        assert_eq!([None, Some([100, 0]), Some([9800, 800])].map(ratio), [0.0, 1.5, 10.0]);
    }

    #[test]
    fn the_similarity_of_blocks_is_twice_the_common_ones_over_all() {
        let [one, other] =
            [vec![2], vec![1, 2, 3]].map(|blocks| Behaviour { blocks, ..Behaviour::default() });
        assert_eq!(
            (one.similarity_of_blocks(&other), other.similarity_of_blocks(&one)),
            (0.5, 0.5)
        );
    }
}
