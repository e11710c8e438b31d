//! One script on all solvers, where what counts is whether their answers and models are right.

use std::time::Duration;

use super::{Cell, Run, Subject, Verdict, or_cell};
use crate::defects::oracle::correctness::{Finding, FindingKind, Truth};
use crate::defects::oracle::each_query::AnswerCheck;
use crate::defects::oracle::model::as_judged;
use crate::defects::oracle::prover::Prover;
use crate::defects::oracle::queries::spread;
use crate::defects::oracle::testimony::Testimony;
use crate::defects::oracle::worth::{ModelVerdict, worth};
use msf_smt::semantics::evaluate::Limits;
use msf_smt::smtlib::script::Command;
use msf_solvers::solver::answer::Answer;

/// What each solver says, judged by our evaluator; `None` after an interrupt.
pub(super) fn runs(subject: &Subject, check: AnswerCheck<'_>) -> Option<Vec<Run>> {
    let script = as_judged(&subject.script).unwrap_or_default();
    let ask = |prover: &&dyn Prover| {
        or_cell(|| Testimony::of(*prover, &script, check.limit, check.interrupt))
    };
    let heard: Vec<Result<Testimony, Cell>> =
        check.provers.iter().map(ask).collect::<Option<_>>()?;
    let testimonies: Vec<Testimony> = heard.iter().flatten().cloned().collect();
    let findings = or_cell(|| check.accuse(&script, subject.truth(), &testimonies, &mut 0.0))?;
    let run = |each: &Result<Testimony, Cell>| match (each, &findings) {
        (Ok(testimony), Ok(findings)) => {
            judged(testimony, script.queries().count(), findings, check.limit)
        }
        (Err(cell), _) | (_, Err(cell)) => cell.clone().into(),
    };
    Some(heard.iter().map(run).collect())
}

impl Subject {
    /// What our evaluator says of the assignment that comes with the script.
    fn truth(&self) -> Truth {
        // What is assumed for one question is no assertion.
        let assumes = |command: &Command| matches!(command, Command::CheckSatAssuming(..));
        let Some(assignment) =
            self.assignment.as_ref().filter(|_| !self.script.commands.iter().any(assumes))
        else {
            return Truth::Unknown;
        };
        let satisfies = |assignment| {
            worth(&self.script, assignment, Limits::default()) == ModelVerdict::Satisfies
        };
        let completed = || {
            let mut assignment = assignment.clone();
            assignment.complete(&self.script);
            assignment
        };
        if satisfies(assignment) || satisfies(&completed()) {
            Truth::Satisfied
        } else {
            Truth::Unknown
        }
    }
}

/// A solver's run on so many queries, and what is said against it.
fn judged(testimony: &Testimony, queries: usize, findings: &[Finding], limit: Duration) -> Run {
    let answers =
        spread(queries, testimony.answers.iter().map(String::as_str), &testimony.timed.answer);
    let mut run = Run::of(&testimony.timed, &answers, limit);
    let is_against_it =
        |it: &&Finding| it.kind.is_wrong() && it.solvers.contains(&testimony.solver);
    // The first one about a query stands.
    for finding in findings.iter().filter(is_against_it).rev() {
        let (verdict, answer) = match finding.kind {
            FindingKind::Crash => (Verdict::Fails, Answer::Crash(String::new())),
            FindingKind::InvalidModel => (Verdict::Wrong, Answer::InvalidModel(String::new())),
            FindingKind::RefutationUnsoundness => (Verdict::Wrong, Answer::Unsat),
            _ => (Verdict::Wrong, Answer::Sat),
        };
        let crashed = run.cells.iter().position(|cell| cell.verdict == Verdict::Fails);
        let query = crashed.filter(|_| verdict == Verdict::Fails).unwrap_or(finding.query());
        let query = query.min(run.cells.len() - 1);
        run.cells[query] = Cell {
            verdict,
            result: answer.name(),
            detail: finding.because.clone(),
            ..run.cells[query]
        };
    }
    run
}

#[cfg(test)]
mod tests {
    use super::super::{Matrix, Measure};
    use super::*;
    use crate::defects::oracle::scripted::Scripted;
    use msf_smt::semantics::model;
    use msf_smt::smtlib::dialect::Dialect;
    use msf_smt::smtlib::script::Script;
    use msf_solvers::solver::process::Interrupt;

    const SCRIPT: &str = "(set-logic QF_LIA)(declare-const x Int)(assert (> x 3))(check-sat)";

    fn matrix(assignment: Option<&str>, provers: &[&dyn Prover]) -> Matrix {
        let script = Script::read(SCRIPT);
        let read = |text| model::read(text, "m", &script, Dialect::SmtLib26).expect("a model");
        let assignment = assignment.map(read);
        let subjects = [Subject { name: "a".into(), script, assignment }];
        let pool = rayon::ThreadPoolBuilder::new().num_threads(1).build().expect("a pool");
        let asked = (Measure::Answers, Duration::from_secs(1));
        Matrix::of(&subjects, provers, asked, &pool, &|_, _, _| {}, &Interrupt::new())
    }

    fn verdicts(matrix: &Matrix) -> Vec<Verdict> {
        matrix.rows[0].cells.iter().map(|cell| cell.verdict).collect()
    }

    #[test]
    fn an_unsat_is_wrong_where_a_model_or_the_assignment_shows_it() {
        let right =
            Scripted::new("z3@1", |_| Answer::Sat).printing("sat\n((define-fun x () Int 4))\n");
        let wrong = Scripted::new("z3@2", |_| Answer::Unsat);
        let model = matrix(None, &[&right, &wrong]);
        assert_eq!(verdicts(&model), [Verdict::Answers, Verdict::Wrong]);
        assert_eq!(model.rows[0].regressed_on.as_deref(), Some("z3@2"));
        assert_eq!(model.rows[0].contradiction, None, "it is decided who is wrong");
        let assignment = matrix(Some("((define-fun x () Int 9))"), &[&wrong]);
        assert_eq!(verdicts(&assignment), [Verdict::Wrong]);
    }

    #[test]
    fn nobody_is_accused_without_proof_and_a_timeout_says_nothing() {
        let wrong = Scripted::new("z3@2", |_| Answer::Unsat);
        let silent = Scripted::new("z3@3", |_| Answer::Timeout);
        let no_assignment = matrix(Some("((define-fun x () Int 2))"), &[&wrong, &silent]);
        assert_eq!(verdicts(&no_assignment), [Verdict::Answers, Verdict::Slow]);
        assert_eq!(no_assignment.rows[0].first_bad, None);
    }

    #[test]
    fn models_that_do_not_hold_and_crashes_are_told_apart() {
        let model =
            Scripted::new("z3@1", |_| Answer::Sat).printing("sat\n((define-fun x () Int 1))\n");
        let crash = Scripted::new("z3@2", |_| Answer::Crash("ASSERTION VIOLATION".into()));
        let both = matrix(None, &[&model, &crash]);
        assert_eq!(verdicts(&both), [Verdict::Wrong, Verdict::Fails]);
        assert_eq!(both.rows[0].cells[0].result, "invalid-model");
        assert_eq!(both.rows[0].cells[1].detail, "z3@2 crashes");
    }
}
