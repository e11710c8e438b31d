//! A reference that needs no solver: our evaluator tries small values until every assertion is
//! true.
//!
//! It says `sat` or `unknown`. The same script always gets the same assignments, so a model that it
//! found once it finds again.

use std::time::Duration;

use nix::time::{ClockId, clock_gettime};

use super::OracleError;
use super::model::is_one_plain_query;
use super::prover::{Prover, Question, Reply};
use msf_smt::operator::storm::assignment::Assignments;
use msf_smt::semantics::evaluate::{Evaluator, Limits};
use msf_smt::semantics::interpretation::Interpretation;
use msf_smt::semantics::value::Value;
use msf_smt::smtlib::dialect::Dialect;
use msf_smt::smtlib::printer::print_term;
use msf_smt::smtlib::script::Script;
use msf_smt::smtlib::term::Terms;
use msf_solvers::evaluate::evaluation::Timed;
use msf_solvers::solver::answer::Answer;
use msf_solvers::solver::process::Interrupt;
use msf_support::random::rng_for;

/// Its name among references.
pub(crate) const NAME: &str = "small-models";
/// The command that does the same.
const COMMAND: &str = "mulstringfuzz eval --search instance.smt2";
/// Assignments that are tried.
const TRIES: u32 = 500;

/// The search as a prover.
#[derive(Clone, Copy, Debug)]
pub(crate) struct ModelSearch;

/// What a solver would print for `script` and a question for the values of its constants: `sat` and
/// these, or `unknown`. The search ends early when `is_over` says so.
pub(crate) fn answer(script: &Script, is_over: &dyn Fn() -> bool) -> (Answer, String) {
    let Some(model) = model_of(script, is_over) else {
        return (Answer::Unknown(String::new()), "unknown\n".to_owned());
    };
    let mut terms = Terms::new();
    let pair = |declared: &msf_smt::smtlib::script::Declaration| {
        let (name, value) = (
            terms.constant(declared.name, declared.sort),
            model.value(declared.name)?.term(&mut terms),
        );
        let [name, value] =
            [name, value].map(|term| print_term(&terms, term, Dialect::SmtLib26).ok());
        Some(format!("({} {})", name?, value?))
    };
    let pairs: Vec<String> = script.declarations().filter_map(pair).collect();
    (Answer::Sat, format!("sat\n({})\n", pairs.join("\n ")))
}

fn model_of(script: &Script, is_over: &dyn Fn() -> bool) -> Option<Interpretation> {
    // With several questions, or with assumptions, a model of all assertions answers nothing.
    is_one_plain_query(script).then_some(())?;
    // A reader could not check a list of values.
    if script.declarations().any(|declared| !declared.parameters.is_empty()) {
        return None;
    }
    // Draws depend on the order of the literals.
    let script = script.compacted();
    let (assignments, mut rng) = (Assignments::of(&script), rng_for(0, 0, 0));
    (0..TRIES)
        .take_while(|tried| tried % 16 != 15 || !is_over())
        .map(|_| assignments.draw(&mut rng))
        .find(|drawn| {
            let mut evaluator = Evaluator::with_limits(&script, drawn, Limits::SMALL);
            script.assertions().all(|assertion| evaluator.value(assertion) == Ok(Value::Bool(true)))
        })
}

impl Prover for ModelSearch {
    fn name(&self) -> &'static str {
        NAME
    }

    fn version(&self) -> &'static str {
        env!("CARGO_PKG_VERSION")
    }

    fn dialect(&self) -> Dialect {
        Dialect::SmtLib26
    }

    fn ask(&self, question: &Question<'_>, interrupt: &Interrupt) -> Result<Reply, OracleError> {
        let clock = || {
            clock_gettime(ClockId::CLOCK_THREAD_CPUTIME_ID).map_or(Duration::ZERO, Duration::from)
        };
        let begun = clock();
        let used = || clock().saturating_sub(begun);
        let (answer, output) =
            answer(question.script, &|| interrupt.is_set() || used() >= question.limit);
        if interrupt.is_set() {
            return Err(OracleError::Interrupted);
        }
        let seconds = used().as_secs_f64();
        let timed = Timed::new(answer, seconds);
        Ok(Reply { timed, command: COMMAND.to_owned(), output })
    }

    fn checks_models(&self) -> bool {
        false
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::defects::oracle::worth::{ModelVerdict, model_in, verdict};

    fn searched(commands: &str) -> (Script, Answer, String) {
        let text = format!("(declare-const |a b| String)(declare-const n Int){commands}");
        let script = Script::read(&text);
        let (answer, output) = answer(&script, &|| false);
        (script, answer, output)
    }

    #[test]
    fn a_printed_model_satisfies_the_script() {
        let (script, answer, output) = searched(
            r#"(assert (= (str.++ |a b| "x") (str.++ "x" |a b|)))(assert (< n 0 (str.len |a b|)))(check-sat)"#,
        );
        assert_eq!(answer, Answer::Sat);
        assert_eq!(verdict(model_in(&output), &script, Dialect::SmtLib26), ModelVerdict::Satisfies);
    }

    #[test]
    fn what_no_value_settles_is_unknown() {
        for commands in [
            "(assert (< n n))(check-sat)",
            "(assert (= 0 (div n 0)))(assert (= 1 (div n 0)))(check-sat)",
            "(check-sat)(check-sat)",
            "(assert (> n 0))(assert-not (> n 0))(check-sat)",
            "(block-model :values)(check-sat)",
            "(set-option :opt.priority box)(maximize n)(check-sat)",
            "(declare-fun f (Int) Int)(assert (= (f n) n))(check-sat)",
            "(declare-const p Bool)(assert p)(check-sat-assuming ((not p)))",
        ] {
            assert_eq!(searched(commands).2, "unknown\n", "{commands}");
        }
    }
}
