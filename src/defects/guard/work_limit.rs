//! A limit on the solver's work in an exported test. The solvers' suites wait for minutes, so a
//! slow solver would pass without it.

use std::time::Duration;

use super::test::{Outcome, Test};
use crate::defects::oracle::OracleError;
use crate::defects::oracle::prover::{Prover, Question};
use crate::smt::smtlib::script::Command;
use crate::smt::smtlib::symbol::Symbol;
use crate::solvers::evaluate::behaviour::work_in;
use crate::solvers::solver::answer::Answer;
use crate::solvers::solver::process::Interrupt;
use crate::solvers::solver::statistics::statistics;

/// A test allows so many times the work of the good version, and at least the least, so that later
/// versions have room.
const FACTOR: u64 = 10;
const LEAST_WORK: u64 = 100_000;
/// CPU time of each run. A solver that takes longer may still end before a suite stops it.
const PATIENCE: Duration = Duration::from_secs(10);

impl Test {
    /// The test with a limit on the work, under which `good` gives these answers. `None` if there
    /// is no such limit.
    pub(crate) fn with_work_limit(
        &self,
        good: &dyn Prover,
        answers: &[Answer],
        interrupt: &Interrupt,
    ) -> Result<Option<Test>, OracleError> {
        let is_z3 = good.family().starts_with("z3");
        let mut test = Test { script: self.queries_alone().into_owned(), ..self.clone() };
        let mut counted = test.script.clone();
        counted.commands.push(command("(get-info :all-statistics)"));
        let ask = |check_model| {
            good.ask(
                &Question { script: &counted, seed: None, limit: PATIENCE, check_model },
                interrupt,
            )
        };
        // Z3's suite validates every model. A test of speed must not fail for a model that the good
        // version gets wrong too.
        let mut reply = ask(is_z3)?;
        if is_z3 && !self.checks_model && !reply.timed.answer.is_solved() {
            reply = ask(false)?;
            test.script.commands.insert(0, command("(set-option :model_validate false)"));
        }
        let Some(work) = work_in(&statistics(&reply.output)) else { return Ok(None) };
        let (option, most) = (
            if is_z3 { "rlimit" } else { "rlimit-per" },
            work.saturating_mul(FACTOR).max(LEAST_WORK),
        );
        test.script.commands.insert(0, command(&format!("(set-option :{option} {most})")));
        Ok(test.passes_in_suite(good, answers, interrupt)?.then_some(test))
    }

    /// Whether a solver gives these answers if it is not hurried.
    pub(crate) fn passes_in_suite(
        &self,
        solver: &dyn Prover,
        answers: &[Answer],
        interrupt: &Interrupt,
    ) -> Result<bool, OracleError> {
        let expected = answers.iter().cloned().map(Some).collect();
        let script = self.queries_alone().into_owned();
        let test = Test { script, expected, limit: PATIENCE, checks_memory: false, ..self.clone() };
        Ok(test.run(solver, interrupt)?.outcome == Outcome::Pass)
    }
}

fn command(text: &str) -> Command {
    Command::Other(Symbol::new(text))
}
