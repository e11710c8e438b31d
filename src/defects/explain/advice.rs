//! Why a user's script is slow in the user's own terms: by its axioms and its queries.

use std::time::Duration;

use serde::{Deserialize, Serialize};

use super::quantifiers::Instantiations;
use super::query_times::QueryTimes;
use crate::defects::oracle::OracleError;
use crate::defects::oracle::judge::Judge;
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
    /// A changed script is quick if the target ends within this time.
    pub(crate) quick_limit: Duration,
    pub(crate) meter: &'a Meter,
    pub(crate) judge: Judge<'a>,
}

impl Query<'_> {
    pub(super) fn run_if_quick(&self, changed: &Script) -> Result<Option<Timed>, OracleError> {
        let timed = self.judge.run(self.target, changed, self.quick_limit)?.timed;
        Ok(Some(timed).filter(|it| it.answer.is_solved() || it.answer.gives_up()))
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
