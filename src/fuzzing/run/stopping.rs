//! When a search ends.

use std::time::Duration;

use super::clock::Clock;
use super::running::FuzzRun;
use super::setup::Source;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum StopReason {
    /// The budget of wall time, or that of solver time, is used up.
    Budget,
    /// All generations are done.
    Generations,
    /// All evaluations are done.
    Evaluations,
    /// The mean t-score has not improved for too many generations.
    Stagnation,
    /// Nothing new can be bred.
    Exhausted,
    /// The user interrupted; results are safe.
    Interrupted,
    /// The recorded run goes no further.
    Replayed,
    /// Target or reference crashes on nearly all that it is given.
    Crashes,
    /// Solvers could not be run any more; the run can be resumed.
    Failed,
}

impl StopReason {
    /// The word in `summary.json`.
    pub(crate) fn name(self) -> &'static str {
        match self {
            StopReason::Budget => "budget",
            StopReason::Generations => "generations",
            StopReason::Evaluations => "evaluations",
            StopReason::Stagnation => "stagnation",
            StopReason::Exhausted => "exhausted",
            StopReason::Interrupted => "interrupted",
            StopReason::Replayed => "replayed",
            StopReason::Crashes => "crashes",
            StopReason::Failed => "failed",
        }
    }
}

impl FuzzRun<'_> {
    /// Counts the time that this process took to set the run up towards a budget of wall time.
    pub(crate) fn after(mut self, set_up: &Clock) -> Self {
        if let Some(budget) = self.budget() {
            self.clock.add_set_up(set_up, budget);
        }
        self
    }

    /// Whether the run is over, before a generation begins.
    pub(super) fn reason_to_stop(&self) -> Option<StopReason> {
        let stop = &self.setup.config.stop;
        let reached = |limit: Option<u64>, value: u64| limit.is_some_and(|limit| value >= limit);
        let (next, evaluations) = if self.setup.config.searches_only_templates() {
            (self.templates.generation, self.templates.tried)
        } else {
            (self.state.next_generation(), self.state.totals.evaluations)
        };
        if let Source::Replay(log) = self.setup.source {
            return (!log.goes_on_with(next)).then_some(StopReason::Replayed);
        }
        if self.recorder.log().goes_on_with(next) {
            // What was evaluated before is told again, whatever the clock says: it must not be lost
            // to the results.
            None
        } else if self.setup.interrupt.is_set() {
            Some(StopReason::Interrupted)
        } else if next > 0 && reached(stop.generations.map(u64::from), u64::from(next - 1)) {
            Some(StopReason::Generations)
        } else if reached(stop.evaluations, evaluations) {
            Some(StopReason::Evaluations)
        } else if self.clock.is_past(self.budget()) || self.has_spent(stop.solver_budget) {
            Some(StopReason::Budget)
        } else if reached(stop.stagnation.map(u64::from), self.state.stagnant_generations()) {
            Some(StopReason::Stagnation)
        } else {
            None
        }
    }

    /// The budget of wall time, less what earlier processes of the run took after their search.
    pub(super) fn budget(&self) -> Option<Duration> {
        self.setup.config.stop.budget.map(|budget| budget.saturating_sub(self.afterwards))
    }

    /// Whether the evaluations so far have cost the budget of solver time.
    fn has_spent(&self, budget: Option<Duration>) -> bool {
        budget.is_some_and(|budget| self.charged_seconds() >= budget.as_secs_f64())
    }
}
