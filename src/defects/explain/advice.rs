//! Why a user's script is slow in the user's own terms: by its axioms and its queries.

use std::fmt;
use std::time::Duration;

use serde::{Deserialize, Serialize};

use super::quantifiers::Instantiations;
use super::query_times::QueryTimes;
use crate::defects::oracle::OracleError;
use crate::defects::oracle::judge::thresholds::NOISE_SECONDS;
use crate::defects::oracle::judge::{Judge, Run};
use crate::defects::oracle::prover::InstalledProver;
use crate::defects::reduce::property::Meter;
use msf_smt::smtlib::script::Script;
use msf_smt::text::log::Position;
use msf_solvers::evaluate::evaluation::Timed;

/// A user's slow script, and how it is run.
pub(crate) struct Query<'a> {
    pub(crate) script: &'a Script,
    /// The text that it was read from, and where that begins in its file.
    pub(crate) text: &'a str,
    pub(crate) start: Position,
    pub(crate) target: &'a InstalledProver,
    pub(crate) limit: Duration,
    /// CPU time of the run that times each query.
    pub(crate) timing_limit: Duration,
    /// CPU time of a run on a changed script.
    pub(crate) quick_limit: Duration,
    pub(crate) meter: &'a Meter,
    pub(crate) judge: Judge<'a>,
}

impl Query<'_> {
    fn run_unchanged(&self) -> Result<Run, OracleError> {
        self.judge.run(self.target, self.script, self.limit)
    }

    pub(super) fn takes_time(&self) -> Result<bool, OracleError> {
        Ok(self.run_unchanged()?.seconds() >= NOISE_SECONDS)
    }

    /// `None` if the run says nothing about the time that the changed script needs.
    pub(super) fn try_change(&self, changed: &Script) -> Result<Option<Trial>, OracleError> {
        let before = self.run_unchanged()?;
        let run = self.judge.run(self.target, changed, self.quick_limit)?;
        let has_ended = run.timed.answer.is_given();
        if !has_ended && !run.has_run_out() {
            return Ok(None);
        }

        let saves_time = has_ended && before.seconds() >= NOISE_SECONDS.max(2.0 * run.seconds());
        let helps = saves_time || (run.is_solved() && !before.is_solved());
        Ok(Some(Trial { timed: run.timed, helps }))
    }
}

/// The target's run on a changed script.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub(super) struct Trial {
    timed: Timed,
    /// Whether the change brings an answer, or saves half of the time.
    pub(super) helps: bool,
}

impl fmt::Display for Trial {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Timed { answer, cpu_seconds, .. } = &self.timed;
        if answer.is_given() {
            write!(f, "the target says {} after {cpu_seconds:.2} s", answer.name())
        } else {
            write!(f, "the target has no answer after {cpu_seconds:.2} s")
        }
    }
}

/// It has the user's words, so no text for others may show it.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub(crate) struct Advice {
    pub(crate) quantifiers: Option<Instantiations>,
    pub(crate) queries: Option<QueryTimes>,
}

impl Advice {
    /// `fast` is a similar script that the target answers.
    pub(crate) fn of(query: &Query<'_>, fast: Option<&Script>) -> Result<Self, OracleError> {
        Ok(Advice {
            quantifiers: Instantiations::of(query, fast)?,
            queries: QueryTimes::of(query)?,
        })
    }

    /// What matters most, in sentences of Markdown. `None` if that is neither axioms nor queries.
    pub(crate) fn describe(&self) -> Option<String> {
        let of_axioms = self.quantifiers.as_ref().and_then(Instantiations::describe_cause);
        let of_queries = self.queries.as_ref().map(QueryTimes::describe);
        of_axioms.into_iter().chain(of_queries).reduce(|one, other| format!("{one} {other}"))
    }

    pub(crate) fn list_sections(&self) -> impl Iterator<Item = String> {
        let quantifiers = self.quantifiers.as_ref().map(Instantiations::markdown);
        quantifiers.into_iter().chain(self.queries.as_ref().map(QueryTimes::markdown))
    }
}
