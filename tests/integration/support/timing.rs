//! Keeps a test's verdict independent of the machine's speed and load.
//!
//! Load stretches elapsed time, so a test waits for an event, or tries again with more time. Speed
//! stretches CPU time, so a limit that a real solver must meet is a multiple of what the solver
//! needs on this machine.

use std::process::Child;
use std::time::{Duration, Instant};

use mulstringfuzz::solver::installed::Solver;
use mulstringfuzz::solver::process::{Interrupt, Limits};

use super::installed::solver;

/// The guard against hangs: reaching it is a failure. The longest wait is for a CPU minute on a
/// share of one core.
pub(crate) const PATIENCE: Duration = Duration::from_mins(10);

/// A reference is quick if it answers within the limit divided by this.
pub(crate) const REFERENCE_SHARE: u32 = 10;

/// The same work takes up to twice the CPU time on a core whose sibling is busy.
const MARGIN: u32 = 3;

#[track_caller]
pub(crate) fn wait_until(what: &str, mut is_so: impl FnMut() -> bool) {
    let begun = Instant::now();
    while !is_so() {
        assert!(begun.elapsed() < PATIENCE, "waited in vain for {what}");
        std::thread::sleep(Duration::from_millis(2));
    }
}

pub(crate) fn has_ended(child: &mut Child) -> bool {
    child.try_wait().expect("our child").is_some()
}

/// Waits for this long, or until the child ends. True if it still runs.
pub(crate) fn runs_after(child: &mut Child, delay: Duration) -> bool {
    let begun = Instant::now();
    wait_until("the moment", || begun.elapsed() >= delay || has_ended(child));
    !has_ended(child)
}

/// For a test of a budget of elapsed time. `attempt` returns `None` if the time ran out before the
/// work got to the point that is tested, and then gets twice the time.
#[track_caller]
pub(crate) fn with_enough_time<T>(
    first: Duration,
    attempt: impl FnMut(Duration) -> Option<T>,
) -> T {
    let times = std::iter::successors(Some(first), |time| Some(*time * 2));
    times.take_while(|time| *time < PATIENCE / 2).find_map(attempt).expect("no time was enough")
}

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

/// A time as the command line takes it.
pub(crate) fn option(time: Duration) -> String {
    format!("{}ms", time.as_millis())
}
