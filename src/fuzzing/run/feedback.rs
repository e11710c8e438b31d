//! Feedbacks: the objectives that a search maximises.

use crate::fuzzing::search::Measured;
use msf_smt::smtlib::script::Script;
use msf_solvers::solver::answer::Answer;

/// An evaluated script.
#[derive(Clone, Copy, Debug)]
#[non_exhaustive]
pub struct Sample<'a> {
    /// The script.
    pub script: &'a Script,
    /// Its times, coverage score and complexity.
    pub measured: Measured,
    /// The target's count of work divided by the reference's; 0 where that was not measured.
    pub work_ratio: f64,
    /// The target's answer.
    pub answer: &'a Answer,
    /// What the target did by its own counters: for each, a hash of its name and its order of
    /// magnitude. They are sorted, and there are none where the search does not count work.
    pub features: &'a [u16],
}

/// One objective, of which more is better. It must depend on the sample alone, or a run cannot be
/// resumed as it was.
pub type Feedback = fn(&Sample<'_>) -> f64;

/// An objective that sees each script once, in the order of their numbers, and may remember what it
/// has seen.
pub(super) type Stateful = Box<dyn FnMut(&Sample<'_>) -> f64 + Send + Sync>;

/// The value of each objective.
pub(crate) type Point = Vec<f64>;

/// Eq. 1.
pub(super) const RUNTIME_DIFFERENCE: Feedback = |it| it.measured.t_score;
pub(super) const TARGET_TIME: Feedback = |it| it.measured.target_seconds;
pub(super) const WORK_DIFFERENCE: Feedback = |it| it.work_ratio;
pub(super) const COVERAGE: Feedback = |it| it.measured.coverage_score;
/// Eq. 2.
pub(super) const SIMPLICITY: Feedback = |it| -it.measured.complexity;
