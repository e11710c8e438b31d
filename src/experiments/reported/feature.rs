//! The test for a feature that a report's script needs.

use serde::{Deserialize, Serialize};

use crate::defects::oracle::theory::is_nonlinear;
use msf_smt::smtlib::dialect::Dialect;
use msf_smt::smtlib::script::{Command, Script};
use msf_smt::smtlib::term::Head;

/// Alternatives with `|` between them. Each is a word of the script, or an operator or quantifier
/// with the name of the sort that it takes, as in `= RegLan`, or `nonlinear`.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub(super) struct Feature(String);

impl Feature {
    pub(super) fn is_in(&self, script: &Script) -> bool {
        let text = script.to_text(Dialect::SmtLib26).unwrap_or_default();
        self.0.split('|').any(|alternative| match alternative.split_once(' ') {
            Some((operator, sort)) => applies(script, operator, sort),
            None if alternative == "nonlinear" => is_nonlinear(script),
            None => text
                .split(|c: char| c.is_whitespace() || "()".contains(c))
                .any(|word| word == alternative),
        })
    }
}

fn applies(script: &Script, operator: &str, sort: &str) -> bool {
    let terms = &script.terms;
    terms
        .subterms(script.commands.iter().flat_map(Command::terms))
        .map(|term| terms.parts(term))
        .any(|parts| {
            let bound = parts.binders.iter().map(|(_, sort)| *sort).collect();
            let (name, taken) = match parts.head {
                Head::Operator(op) => {
                    (op.name(), Vec::from_iter(parts.arguments.first().map(|&it| terms.sort(it))))
                }
                Head::Forall => ("forall", bound),
                Head::Exists => ("exists", bound),
                _ => return false,
            };
            name == operator && taken.iter().any(|it| it.expression().name.as_str() == sort)
        })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_feature_is_a_word_an_operator_at_a_sort_or_nonlinear() {
        let text = "(set-option :a true)(declare-const n Int)(assert (= re.all re.none))\
                    (assert (forall ((x Real)) (< (mod n 2) 1)))";
        let script = Script::read(text);
        let has = |feature: &str| Feature(feature.to_owned()).is_in(&script);
        assert!([":a", "div|mod", "= RegLan", "forall Real"].into_iter().all(has));
        assert!(!["re", "= Int", "exists Real", "forall Int", "nonlinear"].into_iter().any(has));
    }
}
