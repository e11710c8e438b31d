//! What a solver's model is worth to our evaluator: whether it satisfies the script, and what shows
//! that it does not.

use serde::{Deserialize, Serialize};

use super::model::{has_option_of_meaning, has_unknown_meaning};
use super::queries::{Formula, list_formulas};
use super::responses::{Response, split_output};
use crate::defects::excerpts::MOST_QUOTED;
use msf_smt::semantics::evaluate::{Evaluator, Limits, Open};
use msf_smt::semantics::evidence::evidence;
use msf_smt::semantics::interpretation::Interpretation;
use msf_smt::semantics::model;
use msf_smt::semantics::value::Value;
use msf_smt::smtlib::dialect::Dialect;
use msf_smt::smtlib::printer::print_term;
use msf_smt::smtlib::script::Script;
use msf_smt::smtlib::term::{TermId, Terms};
use msf_solvers::solver::answer::Answer;
use msf_support::text::shortened;

/// The most atoms that are shown of an assertion.
const MOST_ATOMS: usize = 8;

/// What our evaluator makes of a model.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub(crate) enum ModelVerdict {
    /// The solver gave none.
    None,
    /// Every assertion is true.
    Satisfies,
    /// An assertion is false: which, and the atoms that decide it.
    Refuted(Vec<String>),
    /// The value of an assertion could not be decided: why.
    Open(String),
    /// We cannot read it: why.
    Unreadable(String),
}

/// The model of one `sat`.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub(crate) struct CheckedModel {
    /// Counted from 0.
    pub(crate) query: usize,
    /// As the solver has printed it; empty if it has printed none.
    pub(crate) text: String,
    pub(crate) verdict: ModelVerdict,
}

/// Checks the model of each `sat` among the responses to a script, against what is in force at its
/// query. The limits are on the work for each assertion.
pub(crate) fn check_models(
    script: &Script,
    responses: &[Response<'_>],
    dialect: Dialect,
    limits: Limits,
) -> Vec<CheckedModel> {
    let has_own_meaning = has_option_of_meaning(script);
    let is_sat = |query: usize| responses.get(query).is_some_and(|it| it.answer == Answer::Sat);

    let check = |Formula { query, script, .. }| {
        let text = responses[query].model();
        let verdict = match text {
            _ if has_own_meaning => {
                ModelVerdict::Open("an option changes what the script means".to_owned())
            }
            // The assertions of a script that declares nothing have their values without one.
            "" if script.declarations().next().is_some() => ModelVerdict::None,
            _ => verdict_within(text, &script, dialect, limits),
        };
        CheckedModel { query, text: text.to_owned(), verdict }
    };
    list_formulas(script, is_sat).map(check).collect()
}

/// The model that follows the first answer in an output.
pub(crate) fn model_in(output: &str) -> &str {
    split_output(output).1.first().map_or("", Response::model)
}

/// What a printed model of `script` is worth.
pub(crate) fn verdict(printed: &str, script: &Script, dialect: Dialect) -> ModelVerdict {
    verdict_within(printed, script, dialect, Limits::default())
}

/// The same with these limits on the work for each assertion.
fn verdict_within(
    printed: &str,
    script: &Script,
    dialect: Dialect,
    limits: Limits,
) -> ModelVerdict {
    let text = if printed.is_empty() { "()" } else { printed };
    let given = match model::read(text, "model", script, dialect) {
        Ok(given) => given,
        Err(error) => return ModelVerdict::Unreadable(error.to_string()),
    };
    match worth(script, &given, limits) {
        // What a model leaves out may be anything: if one choice satisfies the script, the model
        // does.
        ModelVerdict::Open(reason) => {
            let mut whole = given.clone();
            whole.complete(script);
            match worth(script, &whole, limits) {
                ModelVerdict::Satisfies => ModelVerdict::Satisfies,
                _ => ModelVerdict::Open(reason),
            }
        }
        decided => decided,
    }
}

/// What an interpretation makes of a script's assertions, each within these limits.
pub(crate) fn worth(
    script: &Script,
    interpretation: &Interpretation,
    limits: Limits,
) -> ModelVerdict {
    if has_unknown_meaning(script) {
        return ModelVerdict::Open(
            "the script's query is not about its assertions alone".to_owned(),
        );
    }
    let mut evaluator = Evaluator::with_limits(script, interpretation, limits);
    let mut open: Option<Open> = None;
    for assertion in script.assertions() {
        match evaluator.value(assertion) {
            Ok(Value::Bool(true)) => {}
            Ok(_) => {
                return ModelVerdict::Refuted(shown_evidence(script, &mut evaluator, assertion));
            }
            Err(why) => {
                open.get_or_insert(why);
            }
        }
    }
    open.map_or(ModelVerdict::Satisfies, |why| ModelVerdict::Open(why.to_string()))
}

/// The assertion and the atoms that decide it, a line each.
pub(crate) fn shown_evidence(
    script: &Script,
    evaluator: &mut Evaluator<'_>,
    assertion: TermId,
) -> Vec<String> {
    let shown_outcome = |outcome: &Result<Value, Open>| match outcome {
        Ok(value) => shortened(&value.to_string(), MOST_QUOTED),
        Err(why) => why.to_string(),
    };
    let outcome = evaluator.value(assertion);
    let mut lines =
        vec![format!("{} is {}", shown(&script.terms, assertion), shown_outcome(&outcome))];
    for atom in evidence(evaluator, assertion, MOST_ATOMS) {
        let told: Vec<String> = atom
            .arguments
            .iter()
            .map(|(term, outcome)| (shown(&script.terms, *term), shown_outcome(outcome)))
            .filter(|(term, value)| term != value)
            .map(|(term, value)| format!("{term} is {value}"))
            .collect();
        let told =
            if told.is_empty() { String::new() } else { format!(", where {}", told.join(", ")) };
        lines.push(format!(
            "{} is {}{told}",
            shown(&script.terms, atom.term),
            shown_outcome(&atom.outcome)
        ));
    }
    lines
}

fn shown(terms: &Terms, term: TermId) -> String {
    // This dialect spells everything.
    shortened(&print_term(terms, term, Dialect::SmtLib26).unwrap_or_default(), MOST_QUOTED)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_model_is_checked_against_what_is_in_force_at_its_query() {
        let script = Script::read(
            "(declare-const n Int)(push 1)(assert (> n 5))(check-sat)(pop 1)\
             (check-sat-assuming ((< n 0)))(check-sat-assuming (false))\
             (reset)(declare-const n Bool)(assert n)(check-sat)",
        );
        let holding = |values: [&str; 3]| -> Vec<(usize, bool)> {
            let [first, second, last] = values.map(|it| format!("sat\n((define-fun n () {it}))\n"));
            let output = format!("{first}{second}unsat\n{last}");

            let responses = split_output(&output).1;
            let models = check_models(&script, &responses, Dialect::SmtLib26, Limits::SMALL);
            assert!(!models.iter().any(|it| matches!(it.verdict, ModelVerdict::Open(_))));
            models.iter().map(|it| (it.query, it.verdict == ModelVerdict::Satisfies)).collect()
        };

        assert_eq!(holding(["Int 6", "Int (- 1)", "Bool true"]), [(0, true), (1, true), (3, true)]);
        assert_eq!(holding(["Int 6", "Int 6", "Bool false"]), [(0, true), (1, false), (3, false)]);
    }

    const SCRIPT: &str = "(declare-fun s () String)(declare-fun n () Int)(assert (= (str.len s) 2))\
                          (assert (or (= s \"ab\") (> (div n 0) 3)))(check-sat)";

    fn script() -> Script {
        Script::read(SCRIPT)
    }

    #[test]
    fn a_model_is_worth_what_the_assertions_are_under_it() {
        let script = script();
        let of = |model: &str| verdict(model, &script, Dialect::SmtLib26);
        assert_eq!(of("((define-fun s () String \"ab\"))"), ModelVerdict::Satisfies);
        std::assert_matches!(of("((define-fun s () String \"abc\"))"), ModelVerdict::Refuted(_));
        std::assert_matches!(
            of("((define-fun s () String \"cd\") (define-fun n () Int 1))"),
            ModelVerdict::Open(_)
        );
        std::assert_matches!(of("((define-fun s () Int 1"), ModelVerdict::Unreadable(_));
        // The default of what is left out happens to be none that satisfies: that refutes nothing.
        std::assert_matches!(of("()"), ModelVerdict::Open(_));
    }

    #[test]
    fn evidence_names_the_assertion_and_what_decides_it() {
        let ModelVerdict::Refuted(lines) =
            verdict("((define-fun s () String \"abc\"))", &script(), Dialect::SmtLib26)
        else {
            panic!("the length is wrong")
        };
        assert_eq!(
            lines,
            ["(= (str.len s) 2) is false", "(= (str.len s) 2) is false, where (str.len s) is 3"]
        );
    }
}
