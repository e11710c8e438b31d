//! How NSGA-II chooses parents among the population and its archive, the corpus.

use rustc_hash::FxHashMap;

use super::Nsga2;
use crate::fuzzing::run::feedback::Point;
use crate::fuzzing::run::population::Known;
use crate::fuzzing::run::setup::Setup;
use crate::fuzzing::run::state::State;
use crate::fuzzing::search::nsga2::tournament::crowded_tournament;
use msf_solvers::evaluate::evaluation::BredScript;
use msf_support::random::FuzzRng;

/// The scripts that compete to be parents.
pub(super) struct MatingPool<'s, 'a> {
    state: &'s State,
    setup: &'a Setup<'a>,
    scripts: Vec<&'s Known>,
    /// The objectives of each.
    points: Vec<Point>,
}

impl<'s, 'a> MatingPool<'s, 'a> {
    pub(super) fn new(state: &'s State, setup: &'a Setup<'a>) -> Self {
        MatingPool { state, setup, scripts: Vec::new(), points: Vec::new() }
    }

    pub(super) fn add(&mut self, script: &'s Known, coverage_reward: f64) {
        self.scripts.push(script);
        self.points.push(self.state.objectives(script, coverage_reward, self.setup.config));
    }

    /// Adds so many scripts of the archive. It has thousands, so only a sample competes.
    pub(super) fn add_from_archive(&mut self, count: usize, rng: &mut FuzzRng) {
        let Some(code) = self.setup.code else { return };
        let exploration = &self.state.exploration;

        // A script may be drawn many times, and its reward takes a pass over its blocks.
        let mut rewards = FxHashMap::default();
        for archived in exploration.sample(count, rng) {
            let reward = || archived.coverage_reward(&exploration.reach, code);
            self.add(&archived.known, *rewards.entry(archived.known.id()).or_insert_with(reward));
        }
    }

    /// Sorts the pool into fronts, and holds so many tournaments.
    pub(super) fn choose(
        &self,
        nsga2: &Nsga2,
        count: usize,
        rng: &mut FuzzRng,
    ) -> Vec<&'s BredScript> {
        let ranked = nsga2.sort(&self.scripts, &self.points, self.scripts.len(), self.setup);

        let winners = crowded_tournament(&ranked, count, rng);
        winners.into_iter().map(|it| self.scripts[it].bred()).collect()
    }
}
