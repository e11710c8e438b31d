//! The commands of a script that change a solver's path. A script *needs* one if the solver is
//! quick without it.

use std::collections::BTreeSet;
use std::fmt;

use serde::{Deserialize, Serialize};

use super::commands::computes;
use super::model::is_option_of_solver;
use super::queries::alone;
use msf_smt::operator::declarations::tidy;
use msf_smt::smtlib::script::{Command, Declaration, Definition, Script};
use msf_support::markdown::code;

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub(crate) enum Need {
    /// The whole command.
    Option(String),
    Tactic(String),
    Objective,
    SoftAssertion,
    Assumptions,
    /// `push`, or several queries.
    Incremental,
    Recursion,
    /// The name of a command that is no query, such as `get-value`.
    Command(String),
}

impl Need {
    /// All that a script has.
    pub(crate) fn all_of(script: &Script) -> BTreeSet<Need> {
        script
            .commands
            .iter()
            .filter_map(Need::of)
            .chain(script.is_incremental().then_some(Need::Incremental))
            .collect()
    }

    fn of(command: &Command) -> Option<Need> {
        let words = |text: &str| text.split_whitespace().collect::<Vec<_>>().join(" ");
        Some(match command {
            Command::CheckSatAssuming(_) => Need::Assumptions,
            Command::DefineRecursive(_) => Need::Recursion,
            Command::GetValue(_) => Need::Command("get-value".to_owned()),
            Command::Other(text) if computes(command) => Need::Command(
                text.as_str().split(['(', ')', ' ', '\n']).find(|it| !it.is_empty())?.to_owned(),
            ),
            Command::Other(text) if is_option_of_solver(command) => {
                Need::Option(words(text.as_str()))
            }
            Command::Other(text) if command.has_tactic() => Need::Tactic(words(text.as_str())),
            _ if command.is_objective() => Need::Objective,
            _ if command.is_other("assert-soft") => Need::SoftAssertion,
            _ => return None,
        })
    }

    /// The script without it. Assumptions are asserted, and a recursive function is only declared.
    pub(crate) fn removed_from(&self, script: &Script) -> Script {
        if *self == Need::Incremental {
            return alone(script, script.queries().count().saturating_sub(1));
        }
        let replaced = |command: &Command| match command {
            _ if Need::of(command).as_ref() != Some(self) => vec![command.clone()],
            Command::CheckSatAssuming(terms) => {
                terms.iter().copied().map(Command::Assert).chain([Command::CheckSat]).collect()
            }
            Command::DefineRecursive(definitions) => definitions.iter().map(declared).collect(),
            _ => Vec::from_iter(command.has_tactic().then_some(Command::CheckSat)),
        };
        let mut without = Script {
            commands: script.commands.iter().flat_map(replaced).collect(),
            terms: script.terms.clone(),
        };
        tidy(&mut without);
        without.compacted()
    }
}

fn declared(Definition { name, parameters, sort, .. }: &Definition) -> Command {
    let parameters = parameters.iter().map(|(_, sort)| *sort).collect();
    Command::Declare(Declaration { name: *name, parameters, sort: *sort })
}

/// A few words of Markdown.
impl fmt::Display for Need {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&match self {
            Need::Option(command) | Need::Tactic(command) | Need::Command(command) => code(command),
            Need::Objective => "an objective".to_owned(),
            Need::SoftAssertion => "a soft assertion".to_owned(),
            Need::Assumptions => "an assumption".to_owned(),
            Need::Incremental => "incremental solving".to_owned(),
            Need::Recursion => "a recursive definition".to_owned(),
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn script(commands: &str) -> Script {
        Script::read(&commands.replace("P;", "(declare-const p Bool)"))
    }

    #[test]
    fn each_need_is_found_and_can_be_removed() {
        let plain = "P;(assert p)(check-sat)";
        for (with, named, without) in [
            ("(set-option  :a b)P;(assert p)(check-sat)", "`(set-option :a b)`", plain),
            ("P;(assert p)(check-sat-using qe)", "`(check-sat-using qe)`", plain),
            (
                "P;(declare-const n Int)(assert p)(minimize n)(maximize n)(check-sat)",
                "an objective",
                plain,
            ),
            ("P;(assert p)(assert-soft p)(check-sat)", "a soft assertion", plain),
            ("P;(check-sat-assuming (p))", "an assumption", plain),
            (
                "P;(push 1)(assert false)(check-sat)(pop 1)(assert p)(check-sat)",
                "incremental solving",
                plain,
            ),
            (
                "(define-fun-rec p () Bool (not p))(assert p)(check-sat)",
                "a recursive definition",
                plain,
            ),
        ] {
            let needs = Vec::from_iter(Need::all_of(&script(with)));
            assert_eq!(needs.iter().map(Need::to_string).collect::<Vec<_>>(), [named]);
            assert_eq!(needs[0].removed_from(&script(with)), script(without), "{with}");
        }
        assert!(
            Need::all_of(&script("(set-option :produce-models true)P;(check-sat)(get-info :name)"))
                .is_empty()
        );
    }
}
