//! Niches of timeouts, by the names in their traces, and NSGA-II for all other scripts.

use super::{Contest, Nsga2, Scheduler, ranked};
use crate::fuzzing::run::error::FuzzRunError;
use crate::fuzzing::run::population::Known;
use crate::fuzzing::run::setup::Setup;
use crate::fuzzing::run::state::State;
use crate::fuzzing::search::design::Crowded;
use crate::fuzzing::search::niches;
use crate::fuzzing::search::nsga2::Ranked;
use msf_solvers::evaluate::evaluation::BredScript;
use msf_support::order::Order;
use msf_support::random::FuzzRng;

/// The population has a niche of timeouts for so many members.
const MEMBERS_PER_NICHE: usize = 8;

#[derive(Debug)]
pub(in crate::fuzzing::run) struct Niches;

impl Scheduler for Niches {
    fn parents<'s>(
        &self,
        state: &'s State,
        setup: &Setup<'_>,
        count: usize,
        rng: &mut FuzzRng,
    ) -> Vec<&'s BredScript> {
        Nsga2(Crowded::Never).parents(state, setup, count, rng)
    }

    fn survivors(&self, contest: Contest<'_>) -> Result<Vec<Ranked>, FuzzRunError> {
        let Contest { setup, state, recorder, contenders, points, .. } = contest;
        let known = |index: usize| &contenders[index].known;
        let (mut slow, others): (Vec<usize>, Vec<usize>) =
            (0..contenders.len()).partition(|&it| known(it).trace_lines.is_some());
        slow.order_by_key(|&it| known(it).evaluated.complexity);
        let traced: Vec<&Known> = slow.iter().map(|&it| known(it)).collect();
        state.similarities.know(&traced, setup, recorder)?;
        let similarity = |one: usize, other: usize| state.similarities.of(known(one), known(other));
        // The record has Eq. 3 and the lengths, but not the traces of earlier generations.
        let lacking = |script: usize, founder: usize| {
            let [ours, theirs] = [script, founder].map(|it| known(it).trace_lines.unwrap_or(0));
            let common = similarity(script, founder) * (ours + theirs) as f64 / 2.0;
            theirs.saturating_sub(common.round() as u64)
        };
        let size = setup.config.population as usize;
        let all = niches::divide(&slow, size.div_ceil(MEMBERS_PER_NICHE), lacking);
        Ok(ranked(&points, &niches::survivors(&all, similarity, &others, &points, size)))
    }
}
