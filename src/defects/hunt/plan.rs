//! When a hunt ends, how it asks, and who keeps what it finds.

use std::time::Duration;

use super::configurations::Configurations;
use super::found::Found;
use super::lists::Lists;
use super::progress::{Ended, State};
use super::tally::Tally;
use crate::defects::oracle::correctness::FindingKind;
use crate::defects::oracle::testimony::Testimony;
use msf_solvers::solver::process::Interrupt;

/// When a hunt ends, and how it asks.
#[derive(Clone, Copy)]
pub(crate) struct Plan<'a> {
    /// Scripts at most.
    pub scripts: u64,
    /// CPU time of solvers, minimising included, after which no further script is begun; none for
    /// no bound.
    pub budget: Option<Duration>,
    /// A kind of defect with whose first finding the hunt ends.
    pub until: Option<FindingKind>,
    /// CPU time of each run.
    pub limit: Duration,
    /// Makes scripts. As many are asked about at once as it has threads.
    pub pool: &'a rayon::ThreadPool,
    /// The seeds in the order of their turns; that of their numbers if none.
    pub order: Option<&'a [usize]>,
    /// Which solvers are configurations of one; all are asked about each script if none.
    pub configurations: Option<&'a Configurations>,
    /// Which findings are known already.
    pub lists: &'a Lists,
    /// Is told what was said of each script, by whichever thread asked.
    pub heard: &'a (dyn Fn(&[Testimony]) + Sync),
}

impl Plan<'_> {
    /// The number of the seed whose turn this is.
    pub(super) fn seed_at(&self, turn: usize) -> usize {
        self.order.and_then(|order| order.get(turn).copied()).unwrap_or(turn)
    }
}

/// Who keeps what a hunt finds.
pub(crate) trait Keeper {
    /// Keeps a finding, and counts what that has cost in `tally`. If `is_counted` is false, a hunt
    /// that goes on finds it again.
    fn keep(
        &mut self,
        found: Found,
        is_counted: bool,
        tally: &mut Tally,
        left: Option<Duration>,
    ) -> anyhow::Result<()>;

    /// All that was kept so far is counted in `state`. What was kept after the last call is found
    /// again by a hunt that goes on from there.
    fn settle(&mut self, state: &State) -> anyhow::Result<()>;
}

impl State {
    /// Whether it has a finding of the kind that ends the hunt.
    pub(super) fn has_found(&self, plan: &Plan<'_>) -> bool {
        plan.until.is_some_and(|kind| self.tally.findings.contains_key(&kind))
    }

    /// Why the hunt is over, if it is.
    pub(super) fn end(&self, plan: &Plan<'_>, interrupt: &Interrupt) -> Option<Ended> {
        if self.has_found(plan) {
            return Some(Ended::Found);
        }
        if interrupt.is_set() {
            return Some(Ended::Interrupted);
        }
        if self.tally.left_of(plan.budget) == Some(Duration::ZERO) {
            return Some(Ended::Budget);
        }
        (self.tally.scripts >= plan.scripts).then_some(Ended::Scripts)
    }
}
