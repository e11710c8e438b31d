//! Who watches a run: a console, or nobody.

use std::time::Duration;

use super::usage::Usage;
use crate::fuzzing::record::format::GenerationRow;
use msf_solvers::evaluate::evaluation::Evaluated;

/// What one job does.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Doing {
    /// None of the others. A step of the store is told with its candidate.
    Waiting,
    /// It evaluates a script or a template, or probes.
    Searching,
    /// It checks a suspect answer.
    Checking,
}

/// Where a run stands.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub(crate) struct Progress {
    /// The generation that is evaluated.
    pub generation: u32,
    pub evaluations: u64,
    /// Templates that were tried.
    pub templates: u64,
    /// Confirmed defects so far, one for each cause.
    pub defects: u64,
    /// Whether the run learns the causes of its candidates.
    pub learns: bool,
    /// Candidates so far that are not refuted, without those defects.
    pub candidates: u64,
    /// Those candidates whose cause is known.
    pub explained: u64,
    pub refuted: u64,
    /// Evaluations that say nothing: the target refused the script, or somebody killed it.
    pub invalid: u64,
    /// Evaluations in which the target timed out.
    pub timeouts: u64,
    /// Lines that any script ever ran, 0 before generation 0 is over; none if nothing counts
    /// lines.
    pub lines: Option<u64>,
    /// Blocks of the target's machine code that any script reached; none until any are counted.
    pub blocks: Option<u64>,
    /// Scripts of the population that no other one dominates.
    pub front: u64,
    /// The part of all CPU time, the solvers' and our own, that solvers took so far: 0 to 1; none
    /// before any was measured.
    pub solver_share: Option<f64>,
    /// The highest t-score so far, seconds.
    pub best_t_score: f64,
    /// Wall time so far.
    pub elapsed: Duration,
    /// Wall time left; none without a budget.
    pub left: Option<Duration>,
    /// CPU time left of the budget of solver time, as of the last generation; none without such a
    /// budget.
    pub solver_left: Option<Duration>,
    /// Generations after generation 0 that the run has in all; none without a limit.
    pub generations: Option<u32>,
}

/// Watches. All methods return quickly; they are called from several threads.
pub(crate) trait Monitor: Sync {
    /// A job begins or ends something.
    fn job(&self, job: usize, doing: Doing);
    /// An evaluation has ended.
    fn evaluated(&self, evaluated: &Evaluated, progress: &Progress);
    /// A generation is over.
    fn generation(&self, row: &GenerationRow, progress: &Progress);
    /// A confirmation begins (`None`) or has come to a verdict.
    fn confirmation(&self, number: u32, verdict: Option<&str>);
    /// Something is to be learned of a candidate (`None`), or came out; an empty result is not
    /// worth a line.
    fn learning(&self, _number: u32, _result: Option<&str>) {}
    /// A defect was found that is not like another; its script begins with this assertion.
    fn defect(&self, _assertion: &str) {}
    /// A wrong result has got its report.
    fn finding(&self, _line: &str) {}
    /// The counts have changed between two generations.
    fn standing(&self, _progress: &Progress) {}
    /// A generation or the run is over, after so much time.
    fn usage(&self, _usage: &Usage) {}
    /// Something that the user has to know.
    fn note(&self, _text: &str) {}
}
