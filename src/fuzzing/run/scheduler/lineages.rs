//! The default search's NSGA-II. Offspring first compete with their parent, and a line of descent
//! ends when it stops improving. Without that, one family of costly but solvable scripts fills the
//! population for good.

use rustc_hash::FxHashMap;

use super::{Contest, Kept, Nsga2, Scheduler};
use crate::fuzzing::config::RunConfig;
use crate::fuzzing::run::error::FuzzRunError;
use crate::fuzzing::run::feedback::Point;
use crate::fuzzing::run::population::{Known, Member};
use crate::fuzzing::run::setup::Setup;
use crate::fuzzing::run::state::State;
use crate::fuzzing::search::nsga2::Ranked;
use crate::fuzzing::search::nsga2::tournament::crowded_tournament;
use msf_solvers::evaluate::behaviour::Behaviour;
use msf_solvers::evaluate::evaluation::BredScript;
use msf_support::random::FuzzRng;

/// A line of descent ends after so many offspring that are no better.
const MOST_FRUITLESS: u32 = 24;
/// A slow child counts as so many: its slow siblings would show the same defect again.
const SLOW_CHILD: u32 = 8;
/// Slow scripts have no offspring, but the newest fill up to one part in so many of the population,
/// which is the run's result.
const SLOW_ONE_IN: u32 = 4;
/// Below this work ratio, a parent's slow offspring are mostly slow for the reference too.
const LEAST_RATIO: f64 = 2.0;
/// Work ratio, coverage and complexity.
const OWN_FEEDBACKS: usize = 3;

#[derive(Debug)]
pub(in crate::fuzzing::run) struct Lineages {
    pub(in crate::fuzzing::run) nsga2: Nsga2,
    /// Its scripts compete with the population to be parents.
    pub(in crate::fuzzing::run) archive: Kept,
    /// Whether a member has offspring only if the solvers' work differs on it.
    pub(in crate::fuzzing::run) needs_difference: bool,
    /// Whether merit is divided by complexity. Any script becomes costly if it grows, but those are
    /// answered in the end.
    pub(in crate::fuzzing::run) per_complexity: bool,
}

impl Lineages {
    fn may_breed(&self, known: &Known, fruitless: u32, state: &State, config: &RunConfig) -> bool {
        // Only two versions count in the same units. Without blocks, a small difference is the only
        // sign of changed code.
        let differs =
            differs(&known.behaviour, config.has_versions() && state.exploration.has_blocks());
        fruitless < MOST_FRUITLESS
            && known.evaluated.observation.target.answer.is_solved()
            && (differs || !self.needs_difference || state.has_added_objectives())
            && !state.knowledge.explains(&known.evaluated.bred.script)
    }

    /// What a parent and its children are compared by: the first feedback, and those that a program
    /// adds. In three objectives hardly any of them dominates another.
    fn merits(&self, known: &Known, point: &Point, state: &State) -> Point {
        let complexity =
            if self.per_complexity { known.evaluated.complexity.max(1) as f64 } else { 1.0 };
        [&[point[0] / complexity], &point[state.feedbacks.len().min(OWN_FEEDBACKS)..]].concat()
    }
}

fn differs(behaviour: &Behaviour, clearly: bool) -> bool {
    behaviour.work.is_some_and(|[target, reference]| target != reference)
        && (!clearly || behaviour.work_ratio() >= LEAST_RATIO)
}

impl Scheduler for Lineages {
    fn parents<'s>(
        &self,
        state: &'s State,
        setup: &Setup<'_>,
        count: usize,
        rng: &mut FuzzRng,
    ) -> Vec<&'s BredScript> {
        let config = setup.config;
        let mut scripts: Vec<&Known> = Vec::new();
        let mut points = Vec::new();
        for Member { known, coverage_score, fruitless, .. } in &state.population {
            if self.may_breed(known, *fruitless, state, config) {
                scripts.push(known);
                points.push(state.objectives(known, *coverage_score, config));
            }
        }

        // The archive has thousands of scripts, so only a sample competes.
        if let (Kept::Corpus, Some(code)) = (self.archive, setup.code) {
            // A script may be drawn many times, and its reward takes a pass over its blocks.
            let mut rewards = FxHashMap::default();
            for archived in state.exploration.sample(count, rng) {
                let score = || state.exploration.reach.reward(&archived.behaviour.blocks, code);
                let reward = *rewards.entry(archived.id()).or_insert_with(score);
                scripts.push(archived);
                points.push(state.objectives(archived, reward, config));
            }
        }

        let ranked = self.nsga2.sort(&scripts, &points, scripts.len(), setup);
        crowded_tournament(&ranked, count, rng).into_iter().map(|it| scripts[it].bred()).collect()
    }

    fn survivors(&self, mut contest: Contest<'_>) -> Result<Vec<Ranked>, FuzzRunError> {
        let (state, config, parents) = (&*contest.state, contest.setup.config, contest.parents);
        let (contenders, points) = (&mut *contest.contenders, &mut contest.points);
        let relative = |(it, point): (&Member, &Point)| {
            let parent = it.known.evaluated.bred.parents.first();
            Relative {
                parent: parent.and_then(|id| {
                    contenders[..parents].iter().position(|it| it.known.id() == id.0)
                }),
                merits: self
                    .may_breed(&it.known, it.fruitless, state, config)
                    .then(|| self.merits(&it.known, point, state)),
                is_slow: it.known.is_slow(config),
                fruitless: it.fruitless,
            }
        };
        let mut all: Vec<Relative> = contenders.iter().zip(&*points).map(relative).collect();
        (0..parents).for_each(|parent| compete(&mut all, parent, parents));
        let mut places = 0..config.population.div_ceil(SLOW_ONE_IN);
        for ((point, contender), it) in points.iter_mut().zip(contenders.iter_mut()).zip(all).rev()
        {
            contender.fruitless = it.fruitless;
            let breeds = it.merits.is_some() && it.fruitless < MOST_FRUITLESS;
            if !(breeds || (it.is_slow && places.next().is_some())) {
                point.fill(f64::MIN);
            }
        }
        self.nsga2.survivors(contest)
    }
}

/// A contender within its family.
struct Relative {
    parent: Option<usize>,
    /// `None` if it may not breed.
    merits: Option<Point>,
    is_slow: bool,
    fruitless: u32,
}

/// Leaves the best of a parent and its children by each merit, and retires the others. The
/// offspring begin at `offspring`.
fn compete(all: &mut [Relative], parent: usize, offspring: usize) {
    let mut family: Vec<usize> =
        (offspring..all.len()).filter(|&it| all[it].parent == Some(parent)).collect();
    let tries = family.iter().map(|&it| if all[it].is_slow { SLOW_CHILD } else { 1 });
    let fruitless = all[parent].fruitless.saturating_add(tries.sum());
    // The last of equals wins.
    family.push(parent);
    let best = |by: usize| {
        let merits = family.iter().filter_map(|&it| Some((it, *all[it].merits.as_ref()?.get(by)?)));
        Some(merits.max_by(|one, other| one.1.total_cmp(&other.1))?.0)
    };
    let winners: Vec<usize> = (0..usize::MAX).map_while(best).collect();
    for it in family {
        all[it].fruitless = match (winners.contains(&it), it == parent) {
            (true, true) => fruitless,
            // A better child inherits half of the count, so a line that seldom improves still ends.
            (true, false) => fruitless / 2,
            (false, _) => MOST_FRUITLESS,
        };
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// The first is the parent, with two fruitless children so far. One without merits is slow.
    fn fruitless(merits: &[&[f64]]) -> Vec<u32> {
        let relative = |it: &&[f64]| {
            let is_slow = it.is_empty();
            Relative {
                parent: Some(0),
                merits: (!is_slow).then(|| it.to_vec()),
                is_slow,
                fruitless: 2,
            }
        };
        let mut all: Vec<Relative> = merits.iter().map(relative).collect();
        compete(&mut all, 0, 1);
        all.iter().map(|it| it.fruitless).collect()
    }

    #[test]
    fn a_clear_difference_is_twice_the_work_on_the_side_of_the_target() {
        let both = |work| {
            [false, true]
                .map(|clearly| differs(&Behaviour { work, ..Behaviour::default() }, clearly))
        };
        assert_eq!([both(None), both(Some([9000, 9000]))], [[false; 2]; 2]);
        assert_eq!([both(Some([9000, 8000])), both(Some([9000, 90_000]))], [[true, false]; 2]);
        assert_eq!(both(Some([9000, 4000])), [true; 2]);
    }

    #[test]
    fn only_the_best_of_a_family_by_each_merit_goes_on() {
        let retired = MOST_FRUITLESS;
        assert_eq!(fruitless(&[&[1.0], &[3.0], &[2.0]]), [retired, 2, retired]);
        assert_eq!(fruitless(&[&[1.0], &[1.0], &[]]), [3 + SLOW_CHILD, retired, retired]);
        assert_eq!(fruitless(&[&[2.0, -5.0], &[1.0, -1.0], &[1.0, -9.0]]), [4, 2, retired]);
    }
}
