//! What a run has used: wall time and CPU time, over all processes that worked on it.

use std::time::{Duration, Instant};

use nix::sys::resource::{UsageWho, getrusage};

use crate::fuzzing::record::format::Spent;
use msf_solvers::solver::process::servers_cpu_seconds;

/// Counts on from what earlier processes of the same run used.
#[derive(Debug)]
pub(crate) struct Clock {
    before: Spent,
    started: Instant,
    /// CPU seconds of this process, and of its children, when the clock started: not the run's.
    started_cpu: (f64, f64),
    confirm_seconds: f64,
}

impl Clock {
    pub(crate) fn start() -> Self {
        Clock::after(Spent::default())
    }

    /// Starts a clock that counts on from `before`.
    pub(super) fn after(before: Spent) -> Self {
        Clock {
            before,
            started: Instant::now(),
            started_cpu: cpu_seconds(),
            confirm_seconds: before.confirm_seconds,
        }
    }

    /// What the run has used by now.
    pub(super) fn spent(&self) -> Spent {
        let (own, children) = cpu_seconds();
        let (own, children) = (own - self.started_cpu.0, children - self.started_cpu.1);
        Spent {
            wall_seconds: self.before.wall_seconds + self.started.elapsed().as_secs_f64(),
            core_seconds: self.before.core_seconds + own + children,
            // All children are solvers.
            solver_seconds: self.before.solver_seconds + children,
            confirm_seconds: self.confirm_seconds,
        }
    }

    /// Adds what `set_up` has measured, but at most half of what is left of the budget: a short run
    /// must still search.
    pub(super) fn add_set_up(&mut self, set_up: &Clock, budget: Duration) {
        let taken = set_up.spent();
        let left = budget.as_secs_f64() - self.before.wall_seconds;
        let share = (left / 2.0 / taken.wall_seconds.max(f64::EPSILON)).clamp(0.0, 1.0);

        self.before.wall_seconds += share * taken.wall_seconds;
        self.before.core_seconds += share * taken.core_seconds;
        self.before.solver_seconds += share * taken.solver_seconds;
    }

    pub(super) fn add_confirmation(&mut self, seconds: f64) {
        self.confirm_seconds += seconds;
    }

    /// Whether the budget is used up; never without one.
    pub(super) fn is_past(&self, budget: Option<Duration>) -> bool {
        budget.is_some_and(|budget| self.spent().wall_seconds >= budget.as_secs_f64())
    }

    /// When the budget will be used up.
    pub(super) fn deadline(&self, budget: Option<Duration>) -> Option<Instant> {
        let left = budget?.as_secs_f64() - self.spent().wall_seconds;
        Instant::now().checked_add(Duration::try_from_secs_f64(left.max(0.0)).ok()?)
    }
}

/// CPU seconds, user and system, of this process.
pub(crate) fn own_cpu_seconds() -> f64 {
    cpu_seconds().0
}

/// CPU seconds, user and system, of this process, and of its fork servers and all children that it
/// waited for.
fn cpu_seconds() -> (f64, f64) {
    let of = |who| {
        // The call cannot fail with these arguments; without an answer, nothing is counted.
        getrusage(who).map_or(0.0, |usage| {
            let seconds =
                |time: nix::sys::time::TimeVal| time.tv_sec() as f64 + time.tv_usec() as f64 / 1e6;
            seconds(usage.user_time()) + seconds(usage.system_time())
        })
    };
    (of(UsageWho::RUSAGE_SELF), of(UsageWho::RUSAGE_CHILDREN) + servers_cpu_seconds())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn setting_up_counts_but_leaves_half_of_the_budget() {
        let spent = |wall_seconds| Spent { wall_seconds, ..Spent::default() };
        let counted = |earlier, budget| {
            let mut clock = Clock::after(spent(earlier));
            clock.add_set_up(&Clock::after(spent(1e6)), Duration::from_secs_f64(budget));
            (clock.before.wall_seconds / 1e5).round()
        };

        assert_eq!(counted(0.0, 60e5), 10.0);
        assert_eq!(counted(0.0, 8e5), 4.0);
        assert_eq!(counted(6e5, 8e5), 7.0);
        assert_eq!(counted(9e5, 8e5), 9.0);
    }
}
