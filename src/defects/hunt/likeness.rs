//! Which findings are probably one defect: the same solver, with whatever options, is wrong in the
//! same direction, about the same operators, or crashes at the same place.

use std::collections::BTreeSet;

use serde::{Deserialize, Serialize};

use super::Found;
use crate::defects::oracle::correctness::FindingKind;
use msf_smt::smtlib::script::Script;
use msf_solvers::solver::answer::crash::place_of_crash;

/// What findings of one defect share.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Serialize, Deserialize)]
pub(crate) struct Likeness {
    direction: Direction,
    solvers: Vec<String>,
    about: About,
}

#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
enum Direction {
    /// `sat` with a model that does not hold, whether another solver says `unsat` or nobody does.
    WrongModel,
    Other(FindingKind),
}

#[derive(Clone, PartialEq, Eq, Hash, Debug, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
enum About {
    Operators(BTreeSet<String>),
    Place(String),
}

impl Likeness {
    /// The telling operators of its smallest script; none of a crash.
    pub(crate) fn operators(&self) -> BTreeSet<&str> {
        match &self.about {
            About::Operators(names) => names.iter().map(String::as_str).collect(),
            About::Place(_) => BTreeSet::new(),
        }
    }

    pub(crate) fn place(&self) -> Option<&str> {
        if let About::Place(place) = &self.about { Some(place) } else { None }
    }

    pub(crate) fn solvers(&self) -> &[String] {
        &self.solvers
    }

    pub(crate) fn direction(&self) -> &'static str {
        let Direction::Other(kind) = self.direction else { return "invalid-model" };
        kind.name()
    }

    /// That of a finding with this smallest script; `None` if there is nothing by which to tell.
    pub(crate) fn of(found: &Found, small: &Script) -> Option<Likeness> {
        let finding = &found.finding;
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

#[cfg(test)]
mod tests {
    use super::*;

    const LESS: &str = "(str.< \"a\" a)";

    fn likeness(kind: FindingKind, solver: &str, evidence: &str, atom: &str) -> Option<Likeness> {
        let text =
            format!("(declare-const a String)(declare-const n Int)(assert {atom})(check-sat)");
        let small = Script::read(&text);
        Likeness::of(&Found::made_up(kind, solver, evidence, &small), &small)
    }

    #[test]
    fn the_same_operators_are_one_defect_of_one_solver() {
        let model = |solver, assertion| likeness(FindingKind::InvalidModel, solver, "", assertion);
        let of_kind = |kind, assertion| likeness(kind, "z3", "", assertion);
        let one = model("z3", LESS);
        assert_eq!(one, of_kind(FindingKind::SolutionUnsoundness, "(and (= n 0) (str.< a \"\"))"));
        assert_ne!(one, model("z3", "(str.<= \"a\" a)"));
        assert_ne!(one, of_kind(FindingKind::RefutationUnsoundness, LESS));
        assert_ne!(one, model("cvc4", LESS));
        assert_eq!(one, model("z3 smt.arith.solver=2", LESS));
        assert_eq!(model("z3", "(= a \"b\")"), None, "nothing tells it from others");
    }

    #[test]
    fn crashes_are_one_defect_if_they_are_at_one_place() {
        let crash = |message, assertion| likeness(FindingKind::Crash, "z3", message, assertion);
        let one = crash("ASSERTION VIOLATION File: rewriter.cpp Line: 12", LESS);
        assert!(one.is_some());
        assert_eq!(one, crash("ASSERTION VIOLATION File: rewriter.cpp Line: 12", "(= a \"b\")"));
        assert_ne!(one, crash("ASSERTION VIOLATION File: solver.cpp Line: 12", LESS));
    }
}
