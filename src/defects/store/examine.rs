//! What the steps ask of an examiner, and the results of one step.

use std::collections::BTreeSet;
use std::time::Duration;

use super::entry::Entry;
use super::event::{Dismissal, Fact, Setting};
use super::steps::Step;
use crate::defects::builds::Builds;
use crate::defects::explain::Frames;
use crate::defects::oracle::comparison::Comparison;
use crate::defects::oracle::ledger::RunRow;
use crate::defects::oracle::performance::{Confirmed, Verdict};
use crate::defects::oracle::prover::Prover;
use crate::defects::oracle::{OracleError, no_thread};
use crate::defects::reduce::property::Meter;
use crate::defects::reports::Evidence;
use msf_smt::smtlib::script::Script;
use msf_smt::smtlib::term::TermId;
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
    /// Whether the candidate of a search is judged as a user's script is.
    pub(super) is_users: bool,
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
            is_users: false,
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
}

/// What a step has found out about a candidate.
#[derive(Debug)]
pub(super) struct Finding {
    pub(super) fact: Fact,
    /// Parts of the candidate that are slow for another cause. They become candidates too.
    pub(super) parts: Vec<Script>,
}

impl From<Fact> for Finding {
    fn from(fact: Fact) -> Self {
        Finding { fact, parts: Vec::new() }
    }
}

impl From<Dismissal> for Finding {
    fn from(why: Dismissal) -> Self {
        Fact::Dismissed(why).into()
    }
}

/// A term of a script, and what only the reference simplifies it to.
#[derive(Debug)]
pub(crate) struct Rewrite {
    pub(super) operator: &'static str,
    pub(super) script: Script,
    pub(super) term: TermId,
    pub(super) result: TermId,
}
