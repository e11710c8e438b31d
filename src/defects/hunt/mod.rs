//! Hunting wrong answers: scripts made of seeds, what solvers say about them, and who is wrong,
//! each defect once.
//!
//! For example, STORM takes a seed and the assignment `x = "ab"`, and builds a script of which
//! every assertion is true under it. Then the solvers are asked:
//!
//! ```text
//! solver A  `sat`, with a model that satisfies the script  right
//! solver B  `unsat`                                        wrong, as the assignment proves
//! ```
//!
//! The script is reduced while B stays wrong in that way, and reported as a finding of the kind
//! `refutation-unsoundness`. A later script on which B is wrong alike counts for the same defect.

mod asking;
pub(crate) mod chains;
pub(crate) mod choices;
pub(crate) mod configurations;
mod dispatch;
pub(crate) mod findings;
pub(crate) mod fresh;
mod hearing;
pub(crate) mod jury;
pub(crate) mod kept;
pub(crate) mod likeness;
pub(crate) mod lists;
pub(crate) mod minimise;
pub(crate) mod outcome;
pub(crate) mod parameters;
pub(crate) mod plainest;
mod origin;
mod refusals;
pub(crate) mod report;
mod screening;
pub(crate) mod seeds;
pub(crate) mod shown;
pub(crate) mod size;
mod small;
pub(crate) mod source;
mod step;
mod tables;
mod tally;
mod together;
pub(crate) mod unchecked;
pub(crate) mod witness;

use std::time::Duration;

use serde::{Deserialize, Serialize};

use crate::defects::oracle::correctness::{Finding, FindingKind};
use crate::defects::oracle::no_thread;
use crate::defects::oracle::prover::Prover;
use crate::defects::oracle::testimony::Testimony;
use asking::Asking;
use configurations::Configurations;
use dispatch::Dispatch;
use lists::Lists;
#[cfg(test)]
use msf_smt::smtlib::script::Script;
use msf_solvers::solver::process::Interrupt;
use msf_support::allowance::Allowance;
use msf_support::pool::Pool;
pub(crate) use screening::{AdaptiveLimits, Screening};
use source::{Case, Source};
pub(crate) use tally::{InternalError, Tally};

/// Short runs may pass the budget by this much, so that the last script's finding is not lost.
const MOST_OVERDRAFT: Duration = Duration::from_secs(5);

/// One finding, and the case that it was found on.
#[derive(Clone, Debug)]
pub(crate) struct Found {
    pub case: Case,
    /// What all solvers said.
    pub testimonies: Vec<Testimony>,
    pub finding: Finding,
}

#[cfg(test)]
impl Found {
    /// A finding for which nobody was asked.
    fn made_up(kind: FindingKind, solver: &str, message: &str, script: &Script) -> Found {
        let case = Case::open("seed".to_owned(), 1, script.clone());
        let finding = Finding::new(kind, solver, "is wrong", vec![message.to_owned()]);
        Found { case, testimonies: Vec::new(), finding }
    }
}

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
    fn seed_at(&self, turn: usize) -> usize {
        self.order.and_then(|order| order.get(turn).copied()).unwrap_or(turn)
    }
}

/// Where a hunt is: all before it is counted, and nothing after it.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
#[serde(default)]
pub(crate) struct Position {
    /// How often all seeds have had their turns.
    pub round: u32,
    /// The first turn of the step, in which several seeds have theirs.
    pub turn: usize,
    /// Scripts of the step that are counted.
    pub case: usize,
    /// Whether a seed gave a script in the steps of this round before.
    pub fruitful: bool,
}

impl Position {
    /// This position, or the next round if all so many seeds have had their turns. `None` if they
    /// gave no script.
    fn or_next_round(self, seeds: usize) -> Option<Self> {
        if self.turn < seeds {
            return Some(self);
        }
        self.fruitful
            .then(|| Position { round: self.round.saturating_add(1), ..Position::default() })
    }
}

/// What a hunt has come to, and where it is: one that was stopped goes on from there.
#[derive(Clone, PartialEq, Debug, Default)]
pub(crate) struct State {
    pub tally: Tally,
    pub position: Position,
}

/// Why a hunt is over.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub(crate) enum Ended {
    /// No seed gives any more scripts.
    Seeds,
    /// As many scripts as were wanted have been asked about.
    #[serde(rename = "instances")]
    Scripts,
    /// The CPU time is used up.
    Budget,
    /// The elapsed time is used up.
    Time,
    /// A defect of the kind that was looked for is found.
    Found,
    /// The user stopped it.
    Interrupted,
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

/// Asks `provers` about what `source` makes, round by round, from where `state` is, and hands each
/// finding to `keeper`, in an order that does not depend on the number of threads. `state` is kept
/// up to the moment, whatever ends the hunt. An interrupt ends it early, and is no error; it is in
/// the middle of a step then, and what it was asking is asked again when it goes on. What was asked
/// together with the finding that ends it is not counted.
pub(crate) fn hunt(
    source: &dyn Source,
    provers: &[&dyn Prover],
    plan: &Plan<'_>,
    screening: &Screening,
    keeper: &mut dyn Keeper,
    state: &mut State,
    interrupt: &Interrupt,
) -> anyhow::Result<Ended> {
    let allowance = &Allowance::new(state.tally.left_of(plan.budget));

    let hunted = interrupt.until(None, |halt| {
        let grace = MOST_OVERDRAFT.saturating_sub(plan.limit);
        let halt = &halt.with_budget(allowance.left().map(|left| left.saturating_add(grace)));
        let asking = Asking { provers, plan, screening, allowance, interrupt: halt };
        Pool::with(plan.pool.current_num_threads(), |pool| {
            let _stop = halt.set_on_drop();
            Dispatch::new(pool, source, asking, state, interrupt).run(state, keeper)
        })
    });
    hunted.map_err(no_thread)?
}

impl State {
    /// Whether it has a finding of the kind that ends the hunt.
    fn has_found(&self, plan: &Plan<'_>) -> bool {
        plan.until.is_some_and(|kind| self.tally.findings.contains_key(&kind))
    }

    /// Why the hunt is over, if it is.
    fn end(&self, plan: &Plan<'_>, interrupt: &Interrupt) -> Option<Ended> {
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

#[cfg(test)]
mod tests;
