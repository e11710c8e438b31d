//! Waits for an event, or tries again with more time: the part of `timing` that needs no solver.

use std::process::Child;
use std::time::{Duration, Instant};

/// The guard against hangs: reaching it is a failure. The longest wait is for a CPU minute on a
/// share of one core.
pub(crate) const PATIENCE: Duration = Duration::from_mins(10);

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

/// A time as the command line takes it.
pub(crate) fn option(time: Duration) -> String {
    format!("{}ms", time.as_millis())
}
