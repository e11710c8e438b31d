//! The corpus: for each block, the simplest script that reached it while it was rare. Scripts are known by their numbers.

use std::collections::BTreeMap;

use rand_distr::Distribution;
use rand_distr::weighted::WeightedIndex;
use rustc_hash::FxHashMap;

use crate::support::random::FuzzRng;

/// What a script without offspring counts as having cost, in CPU seconds: about one run.
const FIRST_SECONDS: f64 = 0.01;

#[derive(Debug, Default)]
pub(crate) struct Corpus {
    /// The script that holds each block.
    holders: FxHashMap<u32, u32>,
    entries: BTreeMap<u32, Entry>,
}

#[derive(Debug)]
struct Entry {
    complexity: u64,
    /// The sum of the weights of its blocks.
    held: u64,
    /// What its offspring have cost.
    seconds: f64,
}

impl Corpus {
    /// Gives a script those of its blocks that no simpler or equally simple one holds. One without blocks leaves the corpus.
    pub(crate) fn offer(&mut self, id: u32, complexity: u64, blocks: &[u32], weight: impl Fn(u32) -> u64) {
        let mut held = 0;
        for &block in blocks {
            if let Some((holder, entry)) = self.holders.get(&block).and_then(|it| Some((it, self.entries.get_mut(it)?)))
            {
                if entry.complexity <= complexity {
                    continue;
                }
                entry.held -= weight(block);
                if entry.held == 0 {
                    self.entries.remove(holder);
                }
            }
            self.holders.insert(block, id);
            held += weight(block);
        }
        self.entries.extend((held > 0).then_some((id, Entry { complexity, held, seconds: FIRST_SECONDS })));
    }

    /// Charges a script for one of its offspring.
    pub(crate) fn charge(&mut self, id: u32, seconds: f64) {
        self.entries.entry(id).and_modify(|entry| entry.seconds += seconds);
    }

    /// So many parents. A script's chance grows with the root of the blocks that it holds, and falls with what it was charged.
    pub(crate) fn parents(&self, count: usize, rng: &mut FuzzRng) -> Vec<u32> {
        let weights = self.entries.values().map(|entry| (entry.held as f64).sqrt() / entry.seconds);
        let Ok(distribution) = WeightedIndex::new(weights) else { return Vec::new() };
        let ids: Vec<u32> = self.entries.keys().copied().collect();
        (0..count).map(|_| ids[distribution.sample(rng)]).collect()
    }

    pub(crate) fn contains(&self, id: u32) -> bool {
        self.entries.contains_key(&id)
    }

    pub(crate) fn size(&self) -> usize {
        self.entries.len()
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::support::random::rng_for;

    #[test]
    fn a_script_stays_while_it_is_the_simplest_for_some_block() {
        let mut corpus = Corpus::default();
        for (id, complexity, blocks) in [(0, 9, &[1, 2][..]), (1, 5, &[1]), (2, 5, &[1]), (3, 7, &[1, 2])] {
            corpus.offer(id, complexity, blocks, |_| 1);
        }
        assert_eq!([0, 1, 2, 3].map(|id| corpus.contains(id)), [false, true, false, true]);
    }

    #[test]
    fn parents_hold_much_and_have_cost_little() {
        let mut corpus = Corpus::default();
        assert!(corpus.parents(3, &mut rng_for(0, 0, 0)).is_empty());
        (0..3).for_each(|id| corpus.offer(id, 1, &[id], |block| if block == 0 { 100 } else { 1 }));
        corpus.charge(2, 1.0);
        let parents = corpus.parents(1000, &mut rng_for(0, 0, 0));
        let [rich, plain, costly] = [0, 1, 2].map(|id| parents.iter().filter(|&&it| it == id).count());
        assert!(rich > 850 && plain > 50 && costly < 10, "{rich} {plain} {costly}");
    }
}
