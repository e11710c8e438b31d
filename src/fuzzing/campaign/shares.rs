//! How the sources of a preset share the slots of a generation. This follows from `evaluations.csv` and the defect store alone.

use std::collections::BTreeMap;
use std::ops::Range;

use super::schedule::is_candidate;
use crate::fuzzing::record::format::EvaluationRow;

/// A source fills at most this many times its preset slots, and at least one part in twice as many.
const MOST: u32 = 2;

#[derive(Debug)]
struct Share {
    /// The slots that are kept for it. They tell which source a row is of.
    reserved: Range<u32>,
    adapts: bool,
    seconds: f64,
    causes: f64,
}

#[derive(Debug)]
pub(super) struct Shares {
    all: Vec<Share>,
    /// The source of each candidate.
    source_of: BTreeMap<u32, usize>,
}

impl Shares {
    /// Of sources with so many slots, and whether those follow the causes that the source yields.
    pub(super) fn new(sources: impl Iterator<Item = (u32, bool)>) -> Self {
        let mut next = 0;
        let all = sources.map(|(slots, adapts)| {
            let first = next;
            next += if adapts { MOST * slots } else { slots };
            Share { reserved: first..next, adapts, seconds: 0.0, causes: 0.0 }
        });
        Shares { all: all.collect(), source_of: BTreeMap::new() }
    }

    pub(super) fn adapts(&self) -> bool {
        self.all.iter().any(|it| it.adapts)
    }

    pub(super) fn note(&mut self, row: &EvaluationRow) {
        let Some(source) = self.all.iter().position(|it| row.generation > 0 && it.reserved.contains(&row.slot)) else {
            return;
        };
        self.all[source].seconds += row.solver_seconds;
        if is_candidate(row) {
            self.source_of.insert(row.id, source);
        }
    }

    /// Credits each cause to the source of the individual that showed it first.
    pub(super) fn credit(&mut self, firsts: impl Iterator<Item = u32>) {
        self.all.iter_mut().for_each(|it| it.causes = 0.0);
        firsts.filter_map(|id| self.source_of.get(&id)).for_each(|&source| self.all[source].causes += 1.0);
    }

    /// The slots that each source fills: the more, the more causes it has yielded beyond what its solver time lets expect.
    pub(super) fn slots(&self) -> impl Iterator<Item = Range<u32>> {
        let (causes, seconds) =
            self.all.iter().fold((0.0, f64::MIN_POSITIVE), |sum, it| (sum.0 + it.causes, sum.1 + it.seconds));
        self.all.iter().map(move |it| {
            let weight = (1.0 + it.causes) / (1.0 + causes * it.seconds / seconds);
            let most = f64::from(MOST);
            let filled = if it.adapts { weight.clamp(0.5 / most, most) / most } else { 1.0 };
            it.reserved.start..it.reserved.start + (filled * it.reserved.len() as f64).ceil() as u32
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_source_that_yields_causes_gets_more_slots_and_none_starves() {
        let share = |reserved, adapts| Share { reserved, adapts, seconds: 1.0, causes: 0.0 };
        let mut shares = Shares {
            all: vec![share(0..16, true), share(16..32, true), share(32..36, false)],
            source_of: (0..30).map(|id| (id, 0)).collect(),
        };
        assert_eq!(shares.slots().collect::<Vec<_>>(), [0..8, 16..24, 32..36]);
        shares.credit(0..30);
        assert_eq!(shares.slots().collect::<Vec<_>>(), [0..16, 16..18, 32..36]);
    }
}
