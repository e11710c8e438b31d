//! A solver's models of the seeds, or of their negations, as first assignments.

use std::time::Duration;

use crate::defects::hunt::source::FirstAssignment;
use crate::defects::oracle::OracleError;
use crate::defects::oracle::model::questions_only;
use crate::defects::oracle::prover::{InstalledProver, Prover};
use crate::defects::oracle::testimony::Testimony;
use msf_smt::semantics::interpretation::Interpretation;
use msf_smt::semantics::model;
use msf_smt::smtlib::script::{Command, Script};
use msf_smt::smtlib::signature::table;
use msf_smt::smtlib::sort::Sort;
use msf_smt::smtlib::term::TermId;
use msf_solvers::solver::answer::Answer;
use msf_solvers::solver::process::Interrupt;

/// A solver that is asked for a model of each seed, and where it says `unsat`, of the negation.
#[derive(Debug)]
pub(super) struct Models<'a> {
    pub(super) prover: InstalledProver,
    /// CPU time of each run.
    pub(super) limit: Duration,
    pub(super) interrupt: &'a Interrupt,
}

impl FirstAssignment for Models<'_> {
    fn of(&self, script: &Script) -> Result<(Option<Interpretation>, f64), OracleError> {
        let ask = |script: &Script| Testimony::of(&self.prover, script, self.limit, self.interrupt);
        let mut script = questions_only(script);
        let mut said = ask(&script)?;
        let mut seconds = said.seconds();

        if said.timed.answer == Answer::Unsat {
            script = negated(&script);
            said = ask(&script)?;
            seconds += said.seconds();
        }
        if said.timed.answer != Answer::Sat {
            return Ok((None, seconds));
        }
        Ok((model::read(said.model(0), "model", &script, self.prover.dialect()).ok(), seconds))
    }
}

/// The script that asserts that not all of its assertions hold.
fn negated(script: &Script) -> Script {
    let mut negated = script.clone();
    let assertions: Vec<TermId> = script.assertions().collect();
    negated.commands.retain(|command| !matches!(command, Command::Assert(_) | Command::CheckSat));
    let (Some(and), Some(not)) = (table().canonical("and"), table().canonical("not")) else {
        return negated;
    };
    let all = match assertions[..] {
        [only] => only,
        _ => negated.terms.apply(and, &assertions, Sort::BOOL),
    };
    let term = negated.terms.apply(not, &[all], Sort::BOOL);
    negated.commands.extend([Command::Assert(term), Command::CheckSat]);
    negated
}
