//! Keeps a test's verdict independent of the machine's speed and load.
//!
//! Load stretches elapsed time, so a test waits for an event, or tries again with more time. Speed
//! stretches CPU time, so a limit that a real solver must meet is a multiple of what the solver
//! needs on this machine.

use std::time::Duration;

use msf_solvers::solver::installed::Solver;
use msf_solvers::solver::process::{Interrupt, Limits};

use super::installed::solver;
pub(crate) use super::waiting::{
    PATIENCE, has_ended, option, runs_after, wait_until, with_enough_time,
};

/// A reference is quick if it answers within the limit divided by this.
pub(crate) const REFERENCE_SHARE: u32 = 10;

/// The same work takes up to twice the CPU time on a core whose sibling is busy.
const MARGIN: u32 = 3;

/// For a test of how promptly we react. Load can only delay a reaction, so one prompt attempt of
/// several proves it.
#[track_caller]
pub(crate) fn in_one_attempt<T: std::fmt::Debug>(
    mut attempt: impl FnMut() -> T,
    is_prompt: impl Fn(&T) -> bool,
) {
    let mut late = Vec::new();
    while late.len() < 20 {
        match attempt() {
            outcome if is_prompt(&outcome) => return,
            outcome => late.push(outcome),
        }
    }
    panic!("every attempt was late: {late:#?}");
}

/// CPU time that is ample on this machine for the solver to answer `script`.
pub(crate) fn ample_for(solver: &Solver, script: &str) -> Duration {
    let mut seconds = [(); 3].map(|()| {
        let (answer, run) =
            solver.solve(script, &Limits::cpu(60.0), &Interrupt::new()).expect("the solver runs");
        assert!(answer.is_solved(), "{}: {answer}", solver.label());
        run.cpu_seconds
    });
    seconds.sort_by(f64::total_cmp);
    MARGIN * Duration::from_millis((seconds[1] * 1e3).ceil() as u64)
}

/// A `--limit` of `least` or more at which `reference` is quick on `script`: it has only a tenth of
/// the limit.
pub(crate) fn limit_for(reference: &str, script: &str, least: Duration) -> Duration {
    least.max(REFERENCE_SHARE * ample_for(&solver(reference), script))
}

/// The same for a user's script, on which the reference has half of the limit. A triage samples the
/// target for the whole limit many times, so a longer one makes a test much slower.
pub(crate) fn users_limit_for(reference: &str, script: &str) -> Duration {
    Duration::from_millis(200).max(2 * ample_for(&solver(reference), script))
}
