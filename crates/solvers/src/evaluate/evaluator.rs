//! Evaluation of one script: the reference, then the target, then what can be observed of the
//! target.

use std::io;
use std::time::Duration;

use super::evaluation::{BredScript, Observation, Screened, Timed};
use super::observed::{Observe, Observed};
use super::runtime::is_valid;
use super::written::{text_for, undecided_operator};
use crate::coverage::CoverageError;
use crate::solver::answer::Answer;
use crate::solver::installed::Solver;
use crate::solver::process::{Interrupt, Limits, ProcessError};
use crate::solver::provision::ProvisionError;
use msf_smt::smtlib::script::Script;

/// The part of the limit that a target has on a script that resembles what is known to be slow.
pub const GLANCE: f64 = 0.25;
/// The part of the limit that the reference of a frugal [`Evaluator`] has.
const FRUGAL: f64 = 0.125;

/// Why a script could not be evaluated: our own fault, or the user's wish. What a solver does
/// is an answer.
#[derive(Debug, thiserror::Error)]
pub enum EvaluateError {
    #[error("interrupted")]
    Interrupted,
    /// A solver could not be run.
    #[error(transparent)]
    Process(#[from] ProcessError),
    #[error("{solver} is not instrumented for coverage")]
    NotInstrumented { solver: String },
    /// The instrumented solver yields no coverage.
    #[error(transparent)]
    Coverage(#[from] CoverageError),
    /// The instrumented solver solved a script by itself and wrote no data files.
    #[error(
        "{solver} wrote no .gcda files: build it with --coverage and make sure that it exits \
         normally, or set counters = \"preload\" in its profile"
    )]
    NoDataFiles { solver: String },
    /// The library that reads an unchanged solver's counters could not be had.
    #[error(transparent)]
    Preload(ProvisionError),
    /// A solver does not work, or not any more.
    #[error(transparent)]
    Unusable(ProvisionError),
    /// A solver that works on small scripts refuses nearly all that it is given.
    #[error(
        "the {role} refuses {refused} of {all} scripts of generation {generation}; its last \
         message: {words}"
    )]
    Refuses {
        /// `target` or `reference`.
        role: &'static str,
        refused: usize,
        /// Scripts that it was given.
        all: usize,
        generation: u32,
        /// What it said of the last.
        words: String,
    },
    /// Somebody kills nearly all runs of a solver.
    #[error(
        "the {role} was killed from outside in {killed} of {all} runs of generation {generation}; \
         check for a memory limit on the session, or a watchdog"
    )]
    Killed {
        /// `target` or `reference`.
        role: &'static str,
        killed: usize,
        all: usize,
        generation: u32,
    },
    /// This program itself fails on nearly all scripts.
    #[error(
        "mulstringfuzz itself fails on {failed} of {all} scripts of generation {generation}, \
         please report: {words}"
    )]
    Fails {
        failed: usize,
        all: usize,
        generation: u32,
        /// What the last failure said.
        words: String,
    },
    /// A solver refused a run that was to write a trace.
    #[error(
        "{solver} wrote no trace, because it refuses the script or the `trace` arguments of its \
         profile: {words}"
    )]
    TraceRefused { solver: String, words: String },
    /// The pipe for a trace, or a copy of a descriptor, could not be had or read.
    #[error("the pipe to a solver failed")]
    Descriptor(#[source] io::Error),
}

/// Something that observes scripts: solvers, or the record of an earlier run.
pub trait Evaluate: Sync {
    /// Runs what there is to run of one script.
    ///
    /// # Errors
    /// [`EvaluateError`] if that is impossible for reasons that are not the script's, or the
    /// user interrupted.
    fn observe(
        &self,
        bred: &BredScript,
        interrupt: &Interrupt,
    ) -> Result<Observation, EvaluateError>;

    /// As [`Evaluate::observe`], of one that resembles what is known to be slow: a target that uses
    /// up a quarter of the limit is given up, and nothing else of it is observed. Its score is then
    /// that of a quarter.
    fn glance(
        &self,
        bred: &BredScript,
        interrupt: &Interrupt,
    ) -> Result<Observation, EvaluateError> {
        self.observe(bred, interrupt)
    }

    /// What a run asks for: [`Evaluate::glance`] if a known defect occurs in the script, else
    /// [`Evaluate::observe`].
    fn screen(
        &self,
        bred: &BredScript,
        is_known: bool,
        interrupt: &Interrupt,
    ) -> Result<Screened, EvaluateError> {
        if is_known { self.glance(bred, interrupt) } else { self.observe(bred, interrupt) }
            .map(Screened::from)
    }

    /// The CPU time that target and reference have, at which Eq. 1 clips.
    fn limit(&self) -> Duration;

    /// Lets the solvers show that they still work.
    fn check_solvers(&self, _interrupt: &Interrupt) -> Result<(), EvaluateError> {
        Ok(())
    }
}

/// Evaluates by running solvers.
///
/// Times are CPU seconds of each process, which other processes on the machine disturb little (by
/// their use of caches and of the sibling hardware threads); elapsed time is only a guard.
#[derive(Clone, Debug)]
pub struct Evaluator {
    /// The solver under test, not instrumented.
    pub target: Solver,
    /// The reference solver, which the target is compared with.
    pub reference: Solver,
    /// What else is observed of the target.
    pub observe: Observe,
    /// CPU time of the target and of the reference.
    pub limit: Duration,
    /// How often the target is timed: 1 or more. The run of median time counts.
    pub timings: u32,
    /// Whether the reference has only an eighth of the limit, and so has the target where the
    /// reference gives no answer. No candidate is lost: its reference answers within a tenth of the
    /// limit.
    pub frugal: bool,
}

impl Evaluator {
    /// Runs `script` on the reference, on the target, and, unless the target refuses it, under
    /// observation.
    pub fn observe_script(
        &self,
        script: &Script,
        interrupt: &Interrupt,
    ) -> Result<Observation, EvaluateError> {
        self.observe_within(script, self.limit, interrupt)
    }

    /// The same, with this much CPU time for the target: one that uses up less than the limit is
    /// not observed further.
    fn observe_within(
        &self,
        script: &Script,
        target_limit: Duration,
        interrupt: &Interrupt,
    ) -> Result<Observation, EvaluateError> {
        let reference_limit = if self.frugal { self.limit.mul_f64(FRUGAL) } else { self.limit };
        let reference = time(script, &self.reference, reference_limit, interrupt)?;
        let target_limit = if reference.answer.is_solved() {
            target_limit
        } else {
            target_limit.min(reference_limit)
        };
        let (target, target_seconds) = self.time_target(script, target_limit, interrupt)?;
        let is_given_up = target_limit < self.limit && target.answer == Answer::Timeout;
        let observed = if is_valid(&target) && !is_given_up {
            self.observe.run(script, &self.target, interrupt)?
        } else {
            Observed::default()
        };
        Ok(observed.with_timings(target, target_seconds, reference))
    }

    /// The target's run that counts, and the CPU seconds of all its timings.
    pub(super) fn time_target(
        &self,
        script: &Script,
        limit: Duration,
        interrupt: &Interrupt,
    ) -> Result<(Timed, f64), EvaluateError> {
        match undecided_operator(script, &self.target) {
            Some(operator) => Ok((Timed::new(Answer::Unsupported(operator.to_owned()), 0.0), 0.0)),
            None => median(self.timings, || time(script, &self.target, limit, interrupt)),
        }
    }
}

impl Observed {
    /// The whole observation of a script whose timings took the target so many CPU seconds.
    pub(super) fn with_timings(
        self,
        target: Timed,
        target_seconds: f64,
        reference: Timed,
    ) -> Observation {
        let Observed { coverage, trace, cpu_seconds } = self;
        let solver_seconds = reference.cpu_seconds + target_seconds + cpu_seconds;
        Observation { target, reference, coverage, trace, solver_seconds }
    }
}

impl Evaluate for Evaluator {
    fn observe(
        &self,
        bred: &BredScript,
        interrupt: &Interrupt,
    ) -> Result<Observation, EvaluateError> {
        self.observe_script(&bred.script, interrupt)
    }

    fn glance(
        &self,
        bred: &BredScript,
        interrupt: &Interrupt,
    ) -> Result<Observation, EvaluateError> {
        self.observe_within(&bred.script, self.limit.mul_f64(GLANCE), interrupt)
    }

    fn limit(&self) -> Duration {
        self.limit
    }
}

/// One timed run of `solver` on `script`, of `limit` CPU time. A script that its dialect cannot
/// spell is not run.
pub fn time(
    script: &Script,
    solver: &Solver,
    limit: Duration,
    interrupt: &Interrupt,
) -> Result<Timed, EvaluateError> {
    let text = match text_for(script, solver) {
        Ok(text) => text,
        Err(answer) => return Ok(Timed::new(answer, 0.0)),
    };
    let (answer, run) = solver.solve(&text, &Limits::cpu(limit.as_secs_f64()), interrupt)?;
    if answer == Answer::Interrupted {
        return Err(EvaluateError::Interrupted);
    }
    Ok(Timed::of(answer, &run))
}

/// Of `count` runs the one of median time, the faster of two in the middle, and the CPU seconds of
/// all. Runs whose time cannot change the outcome are not made: those after one that refuses the
/// script, and after so many timeouts that the median is one.
fn median<E>(count: u32, mut run: impl FnMut() -> Result<Timed, E>) -> Result<(Timed, f64), E> {
    let middle = (count.max(1) as usize - 1) / 2;
    let (mut timed, mut seconds) = (Vec::new(), 0.0);
    let mut slow = 0;
    for _ in 0..count.max(1) {
        let each = run()?;
        seconds += each.cpu_seconds;
        if !is_valid(&each) {
            return Ok((each, seconds));
        }
        slow += usize::from(each.answer == Answer::Timeout);
        if slow + middle >= count as usize {
            return Ok((each, seconds));
        }
        timed.push(each);
    }
    timed.sort_by(|one, other| {
        let is_slow = |timed: &Timed| timed.answer == Answer::Timeout;
        is_slow(one).cmp(&is_slow(other)).then(one.cpu_seconds.total_cmp(&other.cpu_seconds))
    });
    Ok((timed.swap_remove(middle), seconds))
}

#[cfg(test)]
mod tests {
    use super::*;

    /// The median of what these runs say, how many of them were made, and the CPU seconds of all
    /// that were.
    fn median_of(runs: &[(Answer, f64)]) -> (Answer, f64, usize, f64) {
        let mut made = 0;
        let run = || -> Result<Timed, ()> {
            let (answer, cpu_seconds) = runs[made].clone();
            made += 1;
            Ok(Timed::new(answer, cpu_seconds))
        };
        let (timed, seconds) = median(runs.len() as u32, run).unwrap();
        (timed.answer, timed.cpu_seconds, made, seconds)
    }

    #[test]
    fn the_run_of_median_time_counts_and_all_are_paid_for() {
        let sat = |seconds| (Answer::Sat, seconds);
        assert_eq!(median_of(&[sat(2.0)]), (Answer::Sat, 2.0, 1, 2.0));
        assert_eq!(median_of(&[sat(3.0), sat(1.0), sat(2.0)]), (Answer::Sat, 2.0, 3, 6.0));
        assert_eq!(
            median_of(&[sat(4.0), sat(1.0), sat(3.0), sat(2.0)]),
            (Answer::Sat, 2.0, 4, 10.0)
        );
        // A timeout is slower than whatever ended by itself, even one that used a little more CPU
        // time.
        let timeout = (Answer::Timeout, 1.0);
        assert_eq!(median_of(&[timeout, sat(1.01), sat(0.5)]), (Answer::Sat, 1.01, 3, 2.51));
    }

    #[test]
    fn runs_that_cannot_change_the_median_are_not_made() {
        let runs = |answer: Answer| vec![(answer, 1.0); 8];
        assert_eq!(median_of(&runs(Answer::Timeout)), (Answer::Timeout, 1.0, 5, 5.0));
        let refused = Answer::Rejected("(error)".to_owned());
        assert_eq!(median_of(&runs(refused.clone())), (refused, 1.0, 1, 1.0));
        assert_eq!(median_of(&runs(Answer::Sat)).2, 8);
    }
}
