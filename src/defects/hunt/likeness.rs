//! The clues to a finding's cause. `hunt.json` has most of them as its `likeness`.

use std::collections::BTreeSet;

use serde::{Deserialize, Serialize};
use sha2::{Digest, Sha256};

use crate::defects::cause::Identity;
use crate::defects::oracle::correctness::{Finding, FindingKind, name_solvers};
use crate::defects::oracle::needs::Need;
use msf_smt::smtlib::script::Script;
use msf_solvers::solver::answer::crash::place_of_crash;
use msf_support::digest::half_of;

/// What a solver prints for any stack overflow, null pointer or uncaught exception.
const VAGUE_MESSAGES: [&str; 3] = ["segfault", "Segmentation fault", "terminate"];

#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub(crate) struct Likeness {
    direction: Direction,
    solvers: Vec<String>,
    about: About,
}

#[derive(Clone, Copy, PartialEq, Debug, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
enum Direction {
    /// `sat` with a model that does not hold, whether another solver says `unsat` or nobody does.
    WrongModel,
    Other(FindingKind),
}

#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
enum About {
    Operators(BTreeSet<String>),
    Place(String),
}

impl Likeness {
    /// That of a finding with this smallest script; `None` if it has neither message nor operators.
    pub(super) fn of(finding: &Finding, small: &Script) -> Option<Likeness> {
        let direction = match finding.kind.family() {
            FindingKind::InvalidModel => Direction::WrongModel,
            kind => Direction::Other(kind),
        };
        let about = if finding.kind.is_told_by_message() {
            About::Place(place_of_crash(finding.message()))
        } else {
            About::Operators(small.telling_operators().into_iter().map(str::to_owned).collect())
        };
        let tells = about != About::Operators(BTreeSet::new());
        tells.then(|| Likeness { direction, solvers: finding.programs(), about })
    }
}

/// The options and tactics of a script. One may quote a user's words, so they are hashed.
pub(super) fn list_commands(script: &Script) -> BTreeSet<String> {
    let needs = Need::all_of(script).into_iter();
    needs
        .filter(|it| matches!(it, Need::Option(_) | Need::Tactic(_)))
        .map(|it| hash(&it.to_string()))
        .collect()
}

fn hash(text: &str) -> String {
    half_of(Sha256::new_with_prefix(text))
}

impl Identity {
    pub(crate) fn of_likeness(shape: &str, likeness: Option<&Likeness>) -> Self {
        let shape = Some(shape.to_owned()).filter(|it| !it.is_empty());
        let Some(likeness) = likeness else { return Identity { shape, ..Identity::default() } };

        let kind = match likeness.direction {
            Direction::WrongModel => FindingKind::InvalidModel,
            Direction::Other(kind) => kind,
        };
        let solvers = name_solvers(&likeness.solvers);
        let identity = Identity { kind: kind.name().into(), solvers, shape, ..Identity::default() };

        match &likeness.about {
            About::Operators(names) => Identity { operators: names.clone(), ..identity },
            About::Place(place) => match find_signal(place) {
                Some(signal) => Identity { place: Some(signal.to_owned()), ..identity },
                // A message may quote the script.
                None => Identity { fault: Some(hash(place)), ..identity },
            },
        }
    }

    /// Of a script on which the solver with this label has failed, and which nobody has checked.
    pub(crate) fn of_suspect(kind: FindingKind, solver: &String, script: &Script) -> Self {
        Identity {
            kind: kind.family().name().to_owned(),
            solvers: name_solvers(std::slice::from_ref(solver)),
            operators: script.telling_operators().into_iter().map(str::to_owned).collect(),
            commands: Some(list_commands(script)),
            is_unreduced: true,
            ..Identity::default()
        }
    }
}

/// What a message says if that is no more than a signal, with which many crashes end.
fn find_signal(place: &str) -> Option<&str> {
    let vague = || VAGUE_MESSAGES.into_iter().find(|it| place.contains(it));
    Some(place).filter(|it| it.starts_with("signal ")).or_else(vague)
}

#[cfg(test)]
mod tests {
    use super::*;

    const LESS: &str = "(str.< \"a\" a)";

    fn identify(kind: FindingKind, solver: &str, evidence: &str, atom: &str) -> Identity {
        let text =
            format!("(declare-const a String)(declare-const n Int)(assert {atom})(check-sat)");
        let finding = Finding {
            kind,
            solvers: vec![solver.to_owned()],
            because: String::new(),
            evidence: vec![evidence.to_owned()],
        };
        Identity::of_likeness("", Likeness::of(&finding, &Script::read(&text)).as_ref())
    }

    #[test]
    fn the_same_operators_are_one_defect_of_one_solver() {
        let model = |solver, assertion| identify(FindingKind::InvalidModel, solver, "", assertion);
        let of_kind = |kind, assertion| identify(kind, "z3", "", assertion);
        let one = model("z3", LESS);

        assert!(one.is_like(&of_kind(FindingKind::SolutionUnsoundness, "(str.< a \"\")")));
        assert!(one.is_like(&model("z3 smt.arith.solver=2", LESS)));
        assert!(!one.is_like(&model("z3", "(str.<= \"a\" a)")));
        assert!(!one.is_like(&of_kind(FindingKind::RefutationUnsoundness, LESS)));
        assert!(!one.is_like(&model("cvc4", LESS)));
    }

    #[test]
    fn crashes_are_one_defect_if_they_are_at_one_place() {
        let crash = |message, assertion| identify(FindingKind::Crash, "z3", message, assertion);
        let one = crash("ASSERTION VIOLATION File: rewriter.cpp Line: 12", LESS);

        assert!(one.is_like(&crash("ASSERTION VIOLATION File: rewriter.cpp Line: 12", "(= n 0)")));
        assert!(!one.is_like(&crash("ASSERTION VIOLATION File: solver.cpp Line: 12", LESS)));
    }

    #[test]
    fn a_crash_that_names_no_place_is_known_only_with_the_same_operators() {
        for message in ["signal 11", "cvc suffered a segfault."] {
            let crash = |solver: &str, operators: &[&str]| {
                let likeness = serde_json::json!({
                    "direction": {"other": "crash"}, "solvers": [solver], "about": {"place": message}
                });
                let likeness = serde_json::from_value(likeness).expect("a likeness");
                let operators = operators.iter().map(|&it| it.to_owned()).collect();
                Identity { operators, ..Identity::of_likeness("", Some(&likeness)) }
            };

            let known = crash("/home/me@corp/cvc5@1.5.0", &["+"]);
            assert!(known.is_like(&crash("cvc5@1.3.2", &["+"])), "{known:?}");
            assert!(!known.is_like(&crash("cvc5", &["+", "div"])));
            assert!(!crash("cvc5", &[]).is_like(&crash("cvc5", &[])));
        }
    }
}
