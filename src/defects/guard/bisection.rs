//! Which revision to try next, for many tests together. Revision 0 is said to be good, and the last
//! one bad.

use super::test::Outcome;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Order {
    /// For commits, whose builds cost much. An end of the range is only built if a result depends
    /// on it.
    Halving,
    /// For releases. A script often fails in several stretches of them, and passing costs next to
    /// nothing.
    OldestFirst,
}

/// The last revision that a test passes before its first failure, and that failure. Once the
/// bisection is over, all between them were skipped.
pub(crate) type Bounds = (Option<usize>, Option<usize>);

#[derive(Debug)]
pub(crate) struct Bisection {
    order: Order,
    /// By test and revision.
    outcomes: Vec<Vec<Option<Outcome>>>,
}

impl Bisection {
    pub(crate) fn new(tests: usize, revisions: usize, order: Order) -> Self {
        Bisection { order, outcomes: vec![vec![None; revisions]; tests] }
    }

    pub(crate) fn note(&mut self, test: usize, revision: usize, outcome: Outcome) {
        self.outcomes[test][revision] = Some(outcome);
    }

    pub(crate) fn bounds(&self, test: usize) -> Bounds {
        let outcomes = &self.outcomes[test];
        let bad = outcomes.iter().position(|it| *it == Some(Outcome::Fail));
        let before = &outcomes[..bad.unwrap_or(outcomes.len())];
        let good = before.iter().rposition(|it| *it == Some(Outcome::Pass));
        (good, bad)
    }

    /// The revisions that can still tell something about a test.
    fn open(&self, test: usize) -> Vec<usize> {
        let ((good, bad), outcomes) = (self.bounds(test), &self.outcomes[test]);
        (good.map_or(0, |good| good + 1)..bad.unwrap_or(outcomes.len()))
            .filter(|&it| outcomes[it].is_none())
            .collect()
    }

    /// The next revision and the tests to run on it. One that `is_free` comes first.
    pub(crate) fn next(
        &self,
        is_free: impl Fn(usize, usize) -> bool,
    ) -> Option<(usize, Vec<usize>)> {
        let open: Vec<Vec<usize>> = (0..self.outcomes.len()).map(|test| self.open(test)).collect();
        let (test, widest) = open.iter().enumerate().max_by_key(|(_, it)| it.len())?;
        let revision = if self.order == Order::OldestFirst {
            *open.iter().flatten().min()?
        } else {
            let is_inner = |it: &&usize| (1..self.outcomes[test].len() - 1).contains(*it);
            let middle = |all: Vec<&usize>| all.get(all.len() / 2).map(|it| **it);
            // Broken commits often follow each other.
            let is_apart = |it: &&usize| {
                widest.len() < 16
                    || !self.outcomes[test][it.saturating_sub(widest.len() / 8)..]
                        .iter()
                        .take(widest.len() / 4 + 1)
                        .any(|it| *it == Some(Outcome::Error))
            };
            let inner = || widest.iter().filter(is_inner);
            middle(inner().filter(|&&it| is_free(test, it)).collect())
                .or_else(|| middle(inner().filter(is_apart).collect()))
                .or_else(|| middle(inner().collect()))
                .or(widest.last().copied())?
        };
        Some((revision, (0..open.len()).filter(|&test| open[test].contains(&revision)).collect()))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use msf_support::random::{choose_front, rng_for};

    /// The findings, and the number of builds.
    fn bisected(
        tests: usize,
        order: Order,
        outcome: impl Fn(usize, usize) -> Outcome,
    ) -> (Vec<Bounds>, usize) {
        let (mut bisection, mut builds) = (Bisection::new(tests, 30, order), 0);
        while let Some((revision, open)) = bisection.next(|_, _| false) {
            builds += 1;
            for test in open {
                bisection.note(test, revision, outcome(test, revision));
            }
        }
        ((0..tests).map(|test| bisection.bounds(test)).collect(), builds)
    }

    #[test]
    fn three_culprits_among_thirty_commits_with_two_broken_ones_take_few_builds() {
        let mut all = Vec::new();
        for seed in 0..2000 {
            let mut drawn: Vec<usize> = (1..30).collect();
            choose_front(&mut rng_for(seed, 0, 0), &mut drawn, 5);
            let (culprits, broken) = (&drawn[..3], &drawn[3..5]);
            let (findings, builds) = bisected(3, Order::Halving, |test, revision| match revision {
                _ if broken.contains(&revision) => Outcome::Error,
                _ if revision < culprits[test] => Outcome::Pass,
                _ => Outcome::Fail,
            });
            let last_good = |bad| (0..bad).rfind(|it| !broken.contains(it));
            let expected = culprits.iter().map(|&bad| (last_good(bad), Some(bad)));
            assert_eq!(findings, expected.collect::<Vec<_>>());
            all.push(builds);
        }
        all.sort_unstable();
        assert!(all[1979] <= 14 && all[1999] <= 16, "{:?}", &all[1979..]);
    }

    #[test]
    fn the_ends_are_checked_and_releases_give_the_very_first_failure() {
        let always = |test: usize, _| [Outcome::Pass, Outcome::Fail, Outcome::Error][test];
        let (findings, _) = bisected(3, Order::Halving, always);
        assert_eq!(findings, [(Some(29), None), (None, Some(0)), (None, None)]);
        let twice = |_, revision| {
            if revision == 3 || revision > 20 { Outcome::Fail } else { Outcome::Pass }
        };
        assert_eq!(bisected(1, Order::OldestFirst, twice), (vec![(Some(2), Some(3))], 4));
    }
}
