//! What the steps ask of an examiner, and the results of one step.

use std::collections::BTreeSet;
use std::time::Duration;

use super::analysis::Finding;
use super::anonymous::{Anonymised, Anonymous};
use super::entry::Entry;
use super::event::{Fact, Setting, Tried};
use super::judging::Judging;
use super::probes::Rewrite;
use super::steps::Step;
use crate::defects::builds::{Builds, Harm};
use crate::defects::explain::Frames;
use crate::defects::growth::Growing;
use crate::defects::oracle::comparison::Comparison;
use crate::defects::oracle::performance::{Confirmed, RunRow, Verdict};
use crate::defects::oracle::prover::Prover;
use crate::defects::oracle::{OracleError, no_thread};
use crate::defects::reduce::property::Meter;
use crate::defects::reports::Evidence;
use msf_smt::smtlib::script::Script;
use msf_solvers::evaluate::EvaluateError;
use msf_solvers::solver::process::Interrupt;
use msf_support::storage::RecordError;
use msf_support::threads::thread_pool;

/// Our own fault, the machine's, or an interrupt; never a solver's failure.
#[derive(Debug, thiserror::Error)]
pub(crate) enum Error {
    #[error(transparent)]
    Record(#[from] RecordError),
    #[error(transparent)]
    Oracle(#[from] OracleError),
    #[error(transparent)]
    Evaluate(#[from] EvaluateError),
}

impl Error {
    pub(crate) fn is_interrupt(&self) -> bool {
        matches!(
            self,
            Error::Oracle(OracleError::Interrupted) | Error::Evaluate(EvaluateError::Interrupted)
        )
    }

    /// The error as the cause that it is, which the exit code depends on.
    pub(crate) fn into_cause(self) -> anyhow::Error {
        match self {
            Error::Record(error) => error.into(),
            Error::Oracle(error) => error.into(),
            Error::Evaluate(error) => error.into(),
        }
    }
}

pub(super) fn start_threads(count: usize) -> Result<rayon::ThreadPool, OracleError> {
    thread_pool(count).map_err(|error| no_thread(std::io::Error::other(error)))
}

/// How many runs a confirmation has.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Depth {
    /// One run, and a few short ones with other seeds.
    First,
    /// Three runs and ten seeds.
    Full,
}

/// The runs of a confirmation.
#[derive(Clone, Copy)]
pub(crate) struct Runs<'a> {
    /// Earlier runs, which need not be made again.
    pub(crate) known: &'a [RunRow],
    /// Receives each new one.
    pub(crate) on_run: &'a (dyn Fn(&RunRow) + Sync),
}

#[derive(Default)]
pub(crate) struct Panel<'a> {
    /// The target, the references and the helpers.
    pub(crate) provers: Vec<&'a dyn Prover>,
    /// The names of those that only verify answers.
    pub(crate) helpers: Vec<&'a str>,
    /// Earlier releases of the target, the oldest first.
    pub(crate) releases: Vec<&'a dyn Prover>,
    pub(crate) limit: Duration,
}

/// Runs solvers for the steps: a [`Session`](super::Session), or a test's script of their results.
pub(crate) trait Examine: Sync + std::fmt::Debug {
    fn setting(&self) -> Setting;

    /// How many solvers may run at once.
    fn jobs(&self) -> usize {
        1
    }

    /// Whether a candidate may be confirmed as it came: it is a user's, and has no known pattern.
    fn may_report_whole(&self, _script: &Script) -> bool {
        false
    }

    /// Whether candidates are attributed by a diagnosis, and narrowed only before a reduction.
    fn diagnoses(&self) -> bool {
        false
    }

    /// Notes the evidence by which a new candidate is grouped, or dismisses it.
    fn attribute(&self, entry: &Entry, work: &mut Work<'_>) -> Result<(), Error> {
        self.narrow(entry, work)
    }

    /// Notes the narrowed form of a candidate or dismisses it, and adds the parts of it that are
    /// slow for another cause.
    fn narrow(&self, entry: &Entry, work: &mut Work<'_>) -> Result<(), Error>;

    /// Notes the reduced form of a candidate, or dismisses it.
    fn reduce(&self, entry: &Entry, work: &mut Work<'_>) -> Result<(), Error>;

    /// Runs one confirmation.
    fn verdict(
        &self,
        script: &Script,
        depth: Depth,
        runs: Runs<'_>,
        work: &Work<'_>,
    ) -> Result<Verdict, OracleError>;

    /// What the report of a confirmation needs beside its runs.
    fn evidence(&self, script: &Script, confirmed: &Confirmed) -> Evidence;

    /// Tests a confirmed script for luck, if the reference is another version of the target.
    fn compare(
        &self,
        _script: &Script,
        _confirmed: &Confirmed,
        _work: &Work<'_>,
    ) -> Result<Option<Comparison>, OracleError> {
        Ok(None)
    }

    /// Whether a copy of a confirmed script with other words shows its defect; `None` if the runs
    /// say nothing.
    fn shows_defect(
        &self,
        _copy: &Script,
        _entry: &Entry,
        _work: &Work<'_>,
    ) -> Result<Option<bool>, OracleError> {
        Ok(None)
    }

    /// The script with bit-vectors that are wide enough for a confirmation.
    fn widen(&self, _script: &Script, _work: &Work<'_>) -> Result<Option<Script>, OracleError> {
        Ok(None)
    }

    /// The rewrites of wanted operators in a script that only the reference makes.
    fn find_lost_rewrites(
        &self,
        _script: &Script,
        _is_wanted: &dyn Fn(&str) -> bool,
        _work: &Work<'_>,
    ) -> Result<Vec<Rewrite>, OracleError> {
        Ok(Vec::new())
    }

    /// Whether the target answers a script in a short run.
    fn answers_soon(&self, _script: &Script, _work: &Work<'_>) -> Result<bool, OracleError> {
        Ok(false)
    }

    /// The target and its earlier builds, and the limit at which the target is slow on a candidate.
    fn find_builds(&self, _entry: &Entry, _work: &Work<'_>) -> Option<(&Builds, Duration)> {
        None
    }

    /// Does a step on a candidate that is slow by its size, and notes its facts.
    fn examine_growth(
        &self,
        _step: Step,
        _entry: &Entry,
        _work: &mut Work<'_>,
    ) -> Result<(), Error> {
        Ok(())
    }

    /// The solvers that are asked about a suspect.
    fn panel(&self) -> Panel<'_> {
        Panel::default()
    }

    /// The stacks in a stack sampler's text.
    fn read_samples(&self, _samples: &str) -> Option<Frames> {
        None
    }

    fn locates(&self) -> bool {
        false
    }

    fn can_explain_more(&self, _entry: &Entry) -> bool {
        false
    }

    fn learn_pattern(&self, _entry: &Entry, _work: &Work<'_>) -> Result<Option<Fact>, Error> {
        Ok(None)
    }

    fn locate(&self, _entry: &Entry, _work: &Work<'_>) -> Result<Option<Fact>, Error> {
        Ok(None)
    }

    fn explain(&self, _entry: &Entry, _work: &Work<'_>) -> Result<Option<Fact>, Error> {
        Ok(None)
    }
}

/// One step on one candidate. What it has noted is stored even if it is interrupted.
pub(crate) struct Work<'a> {
    pub(crate) interrupt: &'a Interrupt,
    pub(crate) meter: Meter,
    pub(crate) facts: Vec<Fact>,
    pub(super) parts: Vec<Script>,
    /// The candidate's own limit, if it comes from a comparison.
    pub(super) limit: Option<Duration>,
    /// The earlier builds on which the candidate is to be tried.
    pub(super) builds: BTreeSet<String>,
    /// CPU seconds after which a reduction pauses.
    pub(super) most_seconds: f64,
    /// For the runs that do not depend on each other.
    pub(super) threads: &'a rayon::ThreadPool,
}

impl<'a> Work<'a> {
    pub(super) fn new(threads: &'a rayon::ThreadPool, interrupt: &'a Interrupt) -> Self {
        Work {
            interrupt,
            meter: Meter::default(),
            facts: Vec::new(),
            parts: Vec::new(),
            limit: None,
            builds: BTreeSet::new(),
            most_seconds: f64::INFINITY,
            threads,
        }
    }

    pub(super) fn is_over(&self) -> bool {
        self.interrupt.is_set() || self.meter.spent().solver_seconds >= self.most_seconds
    }

    pub(super) fn note(&mut self, finding: Finding) {
        self.facts.push(finding.fact);
        self.parts.extend(finding.parts);
    }

    pub(super) fn run(
        &mut self,
        step: Step,
        entry: &Entry,
        examiner: &dyn Examine,
    ) -> Result<(), Error> {
        match step {
            Step::Locate => {
                self.anonymise(entry, examiner)?;
                if entry.location.is_some() { Ok(()) } else { self.do_step(step, entry, examiner) }
            }
            // The issue needs this at once, because the budget may end before any other step.
            Step::Confirm => {
                self.do_step(step, entry, examiner)?;

                let mut judged = entry.clone();
                self.facts.iter().for_each(|fact| judged.apply(fact.clone()));
                match self.anonymise(&judged, examiner) {
                    Err(OracleError::Interrupted) => Ok(()),
                    checked => Ok(checked?),
                }
            }
            Step::TryEarlierBuild => {
                for build in std::mem::take(&mut self.builds) {
                    let result = self.try_build(&build, entry, examiner)?;
                    self.facts.push(Fact::TriedOn { build, result });
                }
                Ok(())
            }
            _ => self.do_step(step, entry, examiner),
        }
    }

    fn try_build(&self, name: &str, entry: &Entry, examiner: &dyn Examine) -> Result<Tried, Error> {
        let Some((builds, limit)) = examiner.find_builds(entry, self) else {
            return Ok(Tried::Missing);
        };
        let Some(earlier) = builds.find_earlier(name) else {
            return Ok(if builds.name_own() == Some(name) { Tried::Fails } else { Tried::Missing });
        };

        // A reduction can slip from a new cause to a known one, so the script as it was found counts.
        let script = entry.growing().map_or_else(|| entry.found.script.0.clone(), Growing::script);
        let fails = builds.fails_too(&*earlier, &script, Harm::Slow, limit, self.interrupt)?;
        Ok(if fails { Tried::Fails } else { Tried::Passes })
    }

    /// Notes whether a confirmed defect shows without the user's words, unless that is known.
    fn anonymise(&mut self, entry: &Entry, examiner: &dyn Examine) -> Result<(), OracleError> {
        let Some(copy) = Anonymous::find_unchecked(entry) else { return Ok(()) };

        if let Some(shows_defect) = examiner.shows_defect(&copy.failing(), entry, self)? {
            self.facts.push(Fact::Anonymised(Anonymised { digest: copy.digest(), shows_defect }));
        }
        Ok(())
    }

    fn do_step(&mut self, step: Step, entry: &Entry, examiner: &dyn Examine) -> Result<(), Error> {
        let is_first_reduction = step.shrinks() && entry.has_evidence() && entry.reduced.is_none();
        let has_no_time = is_first_reduction && self.most_seconds <= 0.0;

        let fact = match step {
            _ if entry.growing().is_some() => return examiner.examine_growth(step, entry, self),
            _ if has_no_time && examiner.may_report_whole(entry.script()) => {
                Some(entry.postpone_reduction())
            }
            Step::Attribute | Step::Check(_) => return examiner.attribute(entry, self),
            Step::Narrow => return examiner.narrow(entry, self),
            Step::Reduce(_) => return examiner.reduce(entry, self),
            Step::Confirm => Some(Judging { entry, examiner, work: self }.confirm()?),
            Step::Repeat => Judging { entry, examiner, work: self }.repeat()?,
            Step::Generalise => examiner.learn_pattern(entry, self)?,
            Step::Locate => examiner.locate(entry, self)?,
            Step::Explain => examiner.explain(entry, self)?,
            Step::Hear(_) | Step::TryEarlierBuild => None,
        };
        self.facts.extend(fact);
        Ok(())
    }
}
