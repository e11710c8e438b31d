//! The fresh scripts of the next generations, for workers that would idle otherwise.
//!
//! They depend on the seed and on what is known, not on selection. A guess that turns out wrong
//! costs only idle time: each generation is bred as if nothing had been evaluated ahead.

use std::sync::Arc;

use super::breeding;
use super::run::Campaign;
use super::workers::Order;
use crate::solvers::evaluate::individual::Individual;

/// Generations that are offered for each job beside the first: enough for the time of a reduction.
const GENERATIONS_PER_JOB: u32 = 24;
/// Generations that are offered at most.
const MOST_GENERATIONS: u32 = 96;

impl Campaign<'_> {
    pub(super) fn order(&self, individual: Arc<Individual>) -> Order {
        Order { is_known: self.state.knowledge.occurs_in(&individual.script), individual }
    }

    /// Moves the offer on to the generations behind the one that is evaluated now.
    pub(super) fn look_ahead(&mut self) {
        let (now, config) = (self.state.next_generation(), self.setup.config);
        let spare_jobs =
            u32::try_from(self.setup.pool.current_num_threads() - 1).unwrap_or(u32::MAX);
        // What a schedule makes depends on the generation before.
        let looks_ahead = config.ladder && self.state.schedule.is_none();
        let depth = if looks_ahead { spare_jobs.saturating_mul(GENERATIONS_PER_JOB) } else { 0 };
        let left =
            config.stop.evaluations.map(|most| most.saturating_sub(self.state.next_id.into()));
        let left = left.map_or(u64::MAX, |left| left.div_ceil(config.population.into()));
        let last = (now + left.min(depth.min(MOST_GENERATIONS).into()) as u32)
            .min(config.stop.generations.unwrap_or(u32::MAX));
        let patterns = self.state.knowledge.size();
        let is_current = std::mem::replace(&mut self.ahead.patterns, patterns) == patterns;
        self.ahead.generations.retain(|(generation, _)| is_current && *generation > now);
        for generation in
            self.ahead.generations.back().map_or(now, |(generation, _)| *generation) + 1..=last
        {
            let fresh = breeding::immigrants_of(&self.setup, &self.preset, &self.state, generation);
            let orders = fresh.into_iter().map(|individual| self.order(individual)).collect();
            self.ahead.generations.push_back((generation, orders));
        }
    }
}
