//! CPU time that the solver runs of a command may take together.
//!
//! A run begins only if the budget can pay for all earlier runs, with the unfinished ones at their
//! limits. So any number of jobs passes the budget by one run at most.
//!
//! Our own work between the runs may have an allowance too. On a large script it can take longer
//! than the solvers do.

use std::collections::HashMap;
use std::thread::ThreadId;
use std::time::Duration;

use nix::time::ClockId;
use parking_lot::{Condvar, Mutex};

/// A solver is stopped a little after its limit, which must not count as an overdraft.
const TOLERANCE: Duration = Duration::from_millis(100);

#[derive(Debug)]
pub(super) struct Budget {
    total: Duration,
    /// The CPU time that the threads which ask for runs may take themselves.
    own_allowance: Duration,
    state: Mutex<State>,
    run_ended: Condvar,
}

#[derive(Debug, Default)]
struct State {
    spent: Duration,
    /// The limits of the unfinished runs.
    reserved: Duration,
    has_refused: bool,
    own_spent: Duration,
    /// The CPU time of each thread when it last asked for a run. That of the whole process would
    /// include the work of a program that uses our library.
    thread_times: HashMap<ThreadId, Duration>,
}

impl State {
    fn charge_own_work(&mut self) {
        let now = ClockId::CLOCK_THREAD_CPUTIME_ID.now().map_or_default(Duration::from);
        let before = self.thread_times.insert(std::thread::current().id(), now);
        self.own_spent += now.saturating_sub(before.unwrap_or(now));
    }
}

/// An unfinished run. The budget pays its `cost` when this is dropped.
#[derive(Debug)]
pub(super) struct Reservation<'a> {
    budget: &'a Budget,
    limit: Duration,
    cost: Duration,
}

impl Budget {
    pub(super) fn new(total: Duration, own_allowance: Duration) -> Self {
        Budget { total, own_allowance, state: Mutex::default(), run_ended: Condvar::new() }
    }

    pub(super) fn spent(&self) -> Duration {
        self.state.lock().spent
    }

    pub(super) fn has_refused(&self) -> bool {
        self.state.lock().has_refused
    }

    /// `None` if the run is refused. It first waits for the unfinished runs, which may end early.
    pub(super) fn reserve(&self, limit: Duration) -> Option<Reservation<'_>> {
        let most = self.total.saturating_add(TOLERANCE.min(self.total));
        let can_pay = |state: &State| state.spent.saturating_add(state.reserved) < most;
        let is_open = |state: &mut State| !can_pay(state) && !state.reserved.is_zero();

        let mut state = self.state.lock();
        self.run_ended.wait_while(&mut state, is_open);
        state.charge_own_work();
        if !can_pay(&state) || state.own_spent > self.own_allowance {
            state.has_refused = true;
            return None;
        }

        state.reserved = state.reserved.saturating_add(limit);
        Some(Reservation { budget: self, limit, cost: Duration::ZERO })
    }
}

impl Reservation<'_> {
    pub(super) fn pay(&mut self, cpu_seconds: f64) {
        self.cost = Duration::try_from_secs_f64(cpu_seconds).unwrap_or_default();
    }
}

impl Drop for Reservation<'_> {
    fn drop(&mut self) {
        let mut state = self.budget.state.lock();
        state.reserved = state.reserved.saturating_sub(self.limit);
        state.spent += self.cost;
        self.budget.run_ended.notify_all();
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn our_own_work_between_runs_uses_up_its_allowance() {
        let allowance = Duration::from_millis(20);
        let budget = Budget::new(Duration::MAX, allowance);
        assert!(budget.reserve(Duration::ZERO).is_some());

        let read_clock = || Duration::from(ClockId::CLOCK_THREAD_CPUTIME_ID.now().unwrap());
        let end = read_clock() + 2 * allowance;
        while read_clock() < end {}

        assert!(budget.reserve(Duration::ZERO).is_none());
        assert!(budget.has_refused());
    }

    #[test]
    fn any_number_of_jobs_uses_the_whole_budget_and_passes_it_by_one_run_at_most() {
        for (cost, expected) in [(4.0, 12), (1.0, 11)] {
            let budget = Budget::new(Duration::from_secs(10), Duration::MAX);
            let work = || {
                while let Some(mut run) = budget.reserve(Duration::from_secs(4)) {
                    std::thread::yield_now();
                    run.pay(cost);
                }
            };
            std::thread::scope(|scope| (0..8).for_each(|_| drop(scope.spawn(work))));

            assert!(budget.has_refused());
            assert_eq!(budget.spent(), Duration::from_secs(expected));
        }
    }
}
