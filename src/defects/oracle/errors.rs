//! An error during solving: a solver reads a script, and then ends a query with an error.

use super::OracleError;
use super::correctness::{Finding, FindingKind};
use super::each_query::AnswerCheck;
use super::prover::{Prover, Question};
use super::testimony::Testimony;
use msf_smt::smtlib::script::Script;

/// The findings about the solvers that refuse only the queries of a script which another one
/// answers. The CPU seconds of the further runs are added to `seconds`.
fn find_errors(
    check: AnswerCheck<'_>,
    script: &Script,
    said: &[Testimony],
    seconds: &mut f64,
) -> Result<Vec<Finding>, OracleError> {
    let mut findings = Vec::new();
    let Some(answering) = said.iter().find(|it| it.timed.answer.is_solved()) else {
        return Ok(findings);
    };

    for (prover, Testimony { solver, timed, .. }) in check.provers.iter().zip(said) {
        if timed.answer.is_refusal() && check.reads(*prover, script, seconds)? {
            let does = format!("ends a query with an error, and {} answers it", answering.solver);
            let evidence = vec![timed.answer.detail().to_owned()];
            findings.push(Finding::new(FindingKind::Error, solver, &does, evidence));
        }
    }
    Ok(findings)
}

impl AnswerCheck<'_> {
    /// Whether a solver takes the script without its queries.
    pub(crate) fn reads(
        self,
        prover: &dyn Prover,
        script: &Script,
        seconds: &mut f64,
    ) -> Result<bool, OracleError> {
        let mut unasked = script.clone();
        unasked.commands.retain(|it| !it.is_query());

        let timed = prover.ask(&Question::new(&unasked, self.limit), self.interrupt)?.timed;
        *seconds += timed.cpu_seconds;
        Ok(!timed.answer.is_refusal())
    }
}

/// Finds who is wrong in these testimonies on a script, and adds the CPU seconds of its own runs.
pub(crate) type Finder =
    fn(AnswerCheck<'_>, &Script, &[Testimony], &mut f64) -> Result<Vec<Finding>, OracleError>;

impl FindingKind {
    /// What finds a kind that [`judge`](super::correctness::judge) does not. Only a user's own query is searched for these.
    pub(crate) fn finder(self) -> Option<Finder> {
        match self {
            FindingKind::Error => Some(find_errors),
            _ => None,
        }
    }
}
