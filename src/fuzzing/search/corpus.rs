//! The corpus: for each block, the simplest script that reached it while it was rare. Scripts are
//! known by their numbers.

use std::collections::BTreeMap;

use rand_distr::Distribution;
use rand_distr::weighted::WeightedIndex;
use rustc_hash::FxHashMap;

use msf_support::random::FuzzRng;

/// No script counts as cheaper than so many CPU seconds.
const LEAST_SECONDS: f64 = 0.01;
/// What a script has beside its rare blocks, so that there are parents when no block is rare any
/// more.
const LEAST_WEIGHT: f64 = 0.1;
/// A script's chance falls with the root of its age in so many scripts: a late find lies beside
/// code that little else reaches.
const AGEING: f64 = 300.0;

#[derive(Debug, Default)]
pub(crate) struct Corpus {
    /// The script that holds each block.
    holders: FxHashMap<u32, u32>,
    entries: BTreeMap<u32, Entry>,
}

#[derive(Debug)]
struct Entry {
    complexity: u64,
    /// The sum of the weights of its blocks, and of those that are still rare.
    held: u64,
    rare: u64,
    /// What it and its offspring have cost.
    seconds: f64,
}

impl Corpus {
    /// Gives a script those of its rare blocks that no simpler or equally simple one holds. One
    /// without blocks leaves the corpus.
    pub(crate) fn offer(
        &mut self,
        id: u32,
        complexity: u64,
        seconds: f64,
        blocks: &[u32],
        weight: impl Fn(u32) -> u64,
    ) {
        let mut held = 0;
        for &block in blocks {
            if let Some((holder, entry)) =
                self.holders.get(&block).and_then(|it| Some((it, self.entries.get_mut(it)?)))
            {
                if entry.complexity <= complexity {
                    continue;
                }
                entry.held -= weight(block);
                entry.rare -= weight(block);
                if entry.held == 0 {
                    self.entries.remove(holder);
                }
            }
            self.holders.insert(block, id);
            held += weight(block);
        }
        let entry = Entry { complexity, held, rare: held, seconds: seconds.max(LEAST_SECONDS) };
        self.entries.extend((held > 0).then_some((id, entry)));
    }

    /// Takes in that a block of this weight is no longer rare.
    pub(crate) fn note_common(&mut self, block: u32, weight: u64) {
        if let Some(entry) =
            self.holders.get(&block).and_then(|holder| self.entries.get_mut(holder))
        {
            entry.rare -= weight;
        }
    }

    /// Charges a script for one of its offspring.
    pub(crate) fn charge(&mut self, id: u32, seconds: f64) {
        self.entries.entry(id).and_modify(|entry| entry.seconds += seconds);
    }

    /// So many scripts. A script's chance is its rare blocks per second of solver time: where few
    /// scripts have been, most is left to find. Its offspring make those blocks common, so the
    /// search moves on to what they have found. The chance falls with the root of its complexity,
    /// because large offspring are seldom candidates, and take long to reduce.
    pub(crate) fn sample(&self, count: usize, rng: &mut FuzzRng) -> Vec<u32> {
        let newest = self.entries.keys().next_back().copied().unwrap_or(0);
        let weight = |(&id, it): (&u32, &Entry)| {
            let age = 1.0 + f64::from(newest - id) / AGEING;
            (it.rare as f64 + LEAST_WEIGHT)
                / it.seconds
                / (age * it.complexity.max(1) as f64).sqrt()
        };
        let Ok(distribution) = WeightedIndex::new(self.entries.iter().map(weight)) else {
            return Vec::new();
        };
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
    use msf_support::random::rng_for;

    #[test]
    fn a_script_stays_while_it_is_the_simplest_for_some_block() {
        let mut corpus = Corpus::default();
        for (id, complexity, blocks) in
            [(0, 9, &[1, 2][..]), (1, 5, &[1]), (2, 5, &[1]), (3, 7, &[1, 2])]
        {
            corpus.offer(id, complexity, 0.0, blocks, |_| 1);
        }
        assert_eq!([0, 1, 2, 3].map(|id| corpus.contains(id)), [false, true, false, true]);
        assert_eq!(corpus.size(), 2);
    }

    /// How many of 1,200 parents are this script.
    fn offspring(corpus: &Corpus, id: u32) -> usize {
        corpus.sample(1200, &mut rng_for(0, 0, 0)).into_iter().filter(|&it| it == id).count()
    }

    #[test]
    fn a_script_that_loses_blocks_keeps_the_chance_of_its_other_blocks() {
        let mut corpus = Corpus::default();
        corpus.offer(0, 101, 0.0, &[1, 2, 3, 4], |_| 1);
        corpus.offer(1, 100, 0.0, &[1, 2, 3], |_| 1);
        assert!((260..370).contains(&offspring(&corpus, 0)), "{}", offspring(&corpus, 0));
    }

    #[test]
    fn without_rare_blocks_an_older_script_has_fewer_offspring() {
        let mut corpus = Corpus::default();
        for id in [1000, 1000 + 8 * AGEING as u32] {
            corpus.offer(id, 1, 0.0, &[id], |_| 1);
            corpus.note_common(id, 1);
        }
        // Nine times the age gives a third of the chance.
        assert!((250..350).contains(&offspring(&corpus, 1000)), "{}", offspring(&corpus, 1000));
    }

    #[test]
    fn parents_hold_many_rare_blocks_and_have_cost_little() {
        let mut corpus = Corpus::default();
        assert!(corpus.sample(3, &mut rng_for(0, 0, 0)).is_empty());
        (0..4).for_each(|id| {
            corpus.offer(id, 1, 0.0, &[id], |block| if block == 1 { 1 } else { 10 });
        });
        corpus.charge(2, 1.0);
        corpus.note_common(3, 10);
        let parents = corpus.sample(1000, &mut rng_for(0, 0, 0));
        let counts = [0, 1, 2, 3].map(|id| parents.iter().filter(|&&it| it == id).count());
        let [rich, plain, costly, spent] = counts;
        assert!(rich > 830 && plain > 50 && costly < 25 && spent < 25, "{counts:?}");
    }

    #[test]
    fn a_script_of_a_hundred_times_the_complexity_has_a_tenth_of_the_offspring() {
        let mut corpus = Corpus::default();
        corpus.offer(0, 1, 0.0, &[0], |_| 1);
        corpus.offer(1, 100, 0.0, &[1], |_| 1);
        let of_large = offspring(&corpus, 1);
        assert!((80..140).contains(&of_large), "{of_large}");
    }
}
