//! Feedbacks: the objectives that a search maximises.

use crate::fuzzing::search::Measured;
use crate::smt::smtlib::script::Script;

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
}

/// One objective, of which more is better. It must depend on the sample alone, or a run cannot be resumed as it was.
pub type Feedback = fn(&Sample<'_>) -> f64;

/// An objective that a program adds to those of a variant.
#[derive(Clone, Debug)]
pub(crate) struct Objective {
    /// What the run records of it.
    pub(crate) name: String,
    pub(crate) feedback: Feedback,
}

/// Eq. 1.
pub(super) const RUNTIME_DIFFERENCE: Feedback = |it| it.measured.t_score;
pub(super) const TARGET_TIME: Feedback = |it| it.measured.target_seconds;
pub(super) const WORK_DIFFERENCE: Feedback = |it| it.work_ratio;
pub(super) const COVERAGE: Feedback = |it| it.measured.coverage_score;
/// Eq. 2.
pub(super) const SIMPLICITY: Feedback = |it| -it.measured.complexity;
