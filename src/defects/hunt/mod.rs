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

// A module uses only those above it.
pub(crate) mod seeds;
pub(crate) mod source;
pub(crate) mod found;
mod tally;
pub(crate) mod progress;
pub(crate) mod likeness;
pub(crate) mod outcome;
pub(crate) mod choices;
pub(crate) mod lists;
pub(crate) mod findings;
mod screening;
pub(crate) mod unchecked;
pub(crate) mod size;
pub(crate) mod witness;
pub(crate) mod shown;
pub(crate) mod kept;
pub(crate) mod minimise;
mod tables;
mod refusals;
mod small;
mod hearing;
pub(crate) mod plainest;
mod together;
pub(crate) mod jury;
mod shrinking;
mod origin;
pub(crate) mod fresh;
pub(crate) mod configurations;
pub(crate) mod plan;
pub(crate) mod chains;
pub(crate) mod parameters;
mod asking;
mod step;
mod dispatch;

use std::time::Duration;

use self::asking::Asking;
use self::dispatch::Dispatch;
use self::plan::{Keeper, Plan};
use self::progress::{Ended, State};
use self::source::Source;
use crate::defects::oracle::no_thread;
use crate::defects::oracle::prover::Prover;
use msf_solvers::solver::process::Interrupt;
use msf_support::allowance::Allowance;
use msf_support::pool::Pool;
pub(crate) use screening::{AdaptiveLimits, Screening};
pub(crate) use tally::{InternalError, Tally};

/// Short runs may pass the budget by this much, so that the last script's finding is not lost.
const MOST_OVERDRAFT: Duration = Duration::from_secs(5);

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

#[cfg(test)]
mod tests;
