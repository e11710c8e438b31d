//! Tells without a solver that a script is likely trivial. Most random scripts are, and a solver's
//! start costs far more than this.

use msf_smt::operator::storm::assignment::Assignments;
use msf_smt::semantics::evaluate::{Evaluator, Limits};
use msf_smt::semantics::value::Value;
use msf_smt::smtlib::script::Script;
use msf_smt::smtlib::sort::Sort;
use msf_support::random::FuzzRng;

/// Random assignments that are tried on a script, and the work on each: recursions and quantifiers
/// would take milliseconds.
const GUESSES: usize = 16;
const BRIEF: Limits = Limits { steps: 400, calls: 16, assignments: 4 };

/// Whether a predicate or connective has one argument twice, as in `(< x x)`. Solvers mostly
/// rewrite that away.
pub(super) fn has_idle_formula(script: &Script) -> bool {
    let terms = &script.terms;
    terms.subterms(script.assertions()).filter(|&term| terms.sort(term) == Sort::BOOL).any(|term| {
        let arguments = terms.arguments(term);
        arguments.iter().enumerate().any(|(place, it)| arguments[..place].contains(it))
    })
}

/// Whether one of a few random assignments satisfies all assertions. A solver then seldom has to
/// search.
pub(super) fn is_easy_to_guess(script: &Script, rng: &mut FuzzRng) -> bool {
    let assignments = Assignments::of(script);
    (0..GUESSES).any(|_| {
        let guess = assignments.draw(rng);
        let mut evaluator = Evaluator::with_limits(script, &guess, BRIEF);
        script.assertions().all(|assertion| evaluator.value(assertion) == Ok(Value::Bool(true)))
    })
}

#[cfg(test)]
mod tests {
    use super::*;
    use msf_support::random::rng_for;

    fn script(formula: &str) -> Script {
        let text = format!("(declare-const x Int)(declare-const y Int)(assert {formula})");
        Script::read(&text)
    }

    #[test]
    fn a_repeated_argument_is_idle_only_in_a_formula() {
        let formulas = ["(not (< x y x))", "(or (< x y) (< x y))", "(< (* x x) y)"];
        assert_eq!(formulas.map(|it| has_idle_formula(&script(it))), [true, true, false]);
    }

    #[test]
    fn a_negated_identity_and_a_rare_model_are_not_guessed() {
        let formulas = [
            "(< x y)",
            "(distinct (mod x y) (mod x (- y)))",
            "(= (* x x) (+ (* 61 y y) 1) (* x 99991))",
        ];
        assert_eq!(
            formulas.map(|it| is_easy_to_guess(&script(it), &mut rng_for(1, 0, 0))),
            [true, false, false]
        );
    }
}
