//! Feedbacks: the objectives that a search maximises.

use crate::fuzzing::search::Measured;
use crate::fuzzing::search::design::{Design, Slowness};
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
const RUNTIME_DIFFERENCE: Feedback = |it| it.measured.t_score;
const TARGET_TIME: Feedback = |it| it.measured.target_seconds;
const WORK_DIFFERENCE: Feedback = |it| it.work_ratio;
const COVERAGE: Feedback = |it| it.measured.coverage_score;
/// Eq. 2.
const SIMPLICITY: Feedback = |it| -it.measured.complexity;

/// The objectives of a variant.
pub(super) fn feedbacks_of(design: Design) -> Vec<Feedback> {
    let slowness = design.slowness.map(|slowness| match slowness {
        Slowness::RuntimeDifference => RUNTIME_DIFFERENCE,
        Slowness::TargetTime => TARGET_TIME,
        Slowness::WorkDifference => WORK_DIFFERENCE,
    });
    let coverage = design.coverage.map(|_| COVERAGE);
    let simplicity = design.prefers_simple.then_some(SIMPLICITY);

    [slowness, coverage, simplicity].into_iter().flatten().collect()
}
