//! A step of a hunt: a few seeds have their turns, and what was heard of their scripts is
//! counted.

use std::time::Duration;

use super::asking::Asked;
use super::hearing::Heard;
use super::plan::{Keeper, Plan};
use super::progress::{Position, State};
use super::seeds::Unusable;
use super::source::{Case, SEEDS_AT_ONCE, Source};
use super::tally::{InternalError, Tally};
use crate::defects::oracle::OracleError;
use msf_solvers::solver::process::Interrupt;
use msf_support::allowance::Allowance;
use msf_support::isolate::isolated;
use msf_support::parallel;

/// What a few seeds have given, apart from their scripts.
#[derive(Default)]
pub(super) struct Step {
    begin: Position,
    /// The first turn of the following step.
    end: usize,
    /// Its scripts, with those that an earlier process has counted.
    cases: usize,
    fruitful: bool,
    barren: u64,
    left_out: Vec<Unusable>,
    failed: Vec<InternalError>,
}

impl Step {
    /// The step at this position, and its scripts from there on.
    pub(super) fn make(
        source: &dyn Source,
        plan: &Plan<'_>,
        begin: Position,
    ) -> Result<(Self, Vec<Case>), OracleError> {
        let end = (begin.turn + SEEDS_AT_ONCE).min(source.seeds());
        let of_turn = |turn| {
            let seed = plan.seed_at(turn);
            isolated(|| source.cases(seed, begin.round))
                .map_err(|message| InternalError::on_seed(source.name(seed), message))
        };
        let turns: Vec<_> = plan.pool.install(|| parallel::map(begin.turn..end, of_turn));

        let mut step = Step { begin, end, ..Step::default() };
        let mut all = Vec::new();
        for turn in turns {
            match turn {
                Ok(Ok(Some(cases))) => {
                    step.fruitful = true;
                    all.extend(cases);
                }
                Ok(Ok(None)) => step.barren += 1,
                // Then nothing of the step is counted.
                Ok(Err(Unusable::Oracle(OracleError::Interrupted))) => {}
                Ok(Err(Unusable::Oracle(error))) => return Err(error),
                Ok(Err(why)) => step.left_out.push(why),
                Err(failure) => step.failed.push(failure),
            }
        }

        step.cases = all.len();
        Ok((step, all.into_iter().skip(begin.case).collect()))
    }

    /// Where the hunt is when all of this step is counted.
    pub(super) fn following(&self) -> Position {
        let fruitful = self.begin.fruitful || self.fruitful;
        Position { round: self.begin.round, turn: self.end, case: 0, fruitful }
    }

    /// What holds of a seed in each round is counted in the first.
    fn count_seeds(self, tally: &mut Tally) {
        if self.begin.round == 0 {
            tally.barren_seeds += self.barren;
            self.left_out.iter().for_each(|seed| tally.leave_out(seed));
            tally.internal_errors.extend(self.failed);
        }
    }
}

/// Counts scripts in their order, up to the first about which not all solvers were asked. What is
/// found after that is kept, but not counted: a hunt that goes on finds it again.
pub(super) struct Counting<'a> {
    plan: &'a Plan<'a>,
    allowance: &'a Allowance,
    interrupt: &'a Interrupt,
    counts: bool,
}

impl<'a> Counting<'a> {
    pub(super) fn new(
        plan: &'a Plan<'a>,
        allowance: &'a Allowance,
        interrupt: &'a Interrupt,
    ) -> Self {
        Counting { plan, allowance, interrupt, counts: true }
    }

    pub(super) fn has_stopped(&self) -> bool {
        !self.counts
    }

    /// Counts the next step in `state`, as far as it has come.
    pub(super) fn count(
        &mut self,
        step: Step,
        asked: impl Iterator<Item = (Case, Asked)>,
        state: &mut State,
        keeper: &mut dyn Keeper,
    ) -> anyhow::Result<()> {
        if self.counts {
            state.position = step.begin;
        }

        for (case, asked) in asked {
            self.count_case(&case, asked, state, keeper)?;
            if state.has_found(self.plan) {
                break;
            }
        }
        if !self.counts {
            return Ok(());
        }

        if state.position.case == step.cases {
            state.position = step.following();
            step.count_seeds(&mut state.tally);
        }
        keeper.settle(state)
    }

    fn count_case(
        &mut self,
        case: &Case,
        asked: Asked,
        state: &mut State,
        keeper: &mut dyn Keeper,
    ) -> anyhow::Result<()> {
        match asked {
            Some(Ok(Ok(heard))) if !heard.found.is_empty() => {
                return self.keep_findings(case, heard, state, keeper);
            }
            None | Some(Ok(Err(OracleError::Interrupted))) => {
                let has_counted = std::mem::replace(&mut self.counts, false);
                return if has_counted { keeper.settle(state) } else { Ok(()) };
            }
            Some(Ok(Err(error))) => return Err(error.into()),
            _ if !self.counts => return Ok(()),
            Some(Ok(Ok(heard))) => state.tally.count(case, &heard),
            Some(Err(message)) => {
                state.tally.note(case);
                state.tally.internal_errors.push(InternalError::on(case, message));
            }
        }

        state.position.case += 1;
        Ok(())
    }

    fn keep_findings(
        &mut self,
        case: &Case,
        heard: Heard,
        state: &mut State,
        keeper: &mut dyn Keeper,
    ) -> anyhow::Result<()> {
        let Plan { until, lists, .. } = *self.plan;
        if self.counts {
            // What comes now may not come to be counted.
            keeper.settle(state)?;
        }

        let mut tally = state.tally.clone();
        tally.count(case, &heard);
        for found in heard.found {
            if let Some(text) = lists.known(&found) {
                *tally.known.entry(text.to_owned()).or_default() += 1;
                continue;
            }

            let kind = found.finding.kind;
            tally.accuse(&found.finding);
            let left = if self.counts { self.allowance.left() } else { Some(Duration::ZERO) };
            let before = tally.minimising_seconds;
            keeper.keep(found, self.counts, &mut tally, left)?;

            self.allowance.charge(tally.minimising_seconds - before);
            if until == Some(kind) {
                break;
            }
        }

        // What was being minimised when the interrupt came is minimised when the hunt goes on.
        self.counts &= !self.interrupt.is_set();
        if !self.counts {
            return Ok(());
        }

        state.tally = tally;
        state.position.case += 1;
        keeper.settle(state)
    }
}
