//! What a script needs to be slow, whatever its literals and names are: operators, and rewrites
//! that the target lacks.

use std::collections::BTreeSet;
use std::fmt;

use serde::{Deserialize, Serialize};

use super::operators::{MEMBERSHIP, OPEN_RANGE, applications, operator_of_rewrite};
use super::theory::theory_of;
use crate::defects::explain::Change;
use crate::defects::oracle::needs::Need;
use crate::defects::reports::Onset;
use crate::smt::smtlib::parser::{ParseOptions, parse};
use crate::smt::smtlib::script::Script;
use crate::smt::smtlib::term::Head;
use crate::support::markdown::code;

pub(crate) type Operators = BTreeSet<String>;

/// Operators that nearly every script of a theory has. They name a cause only where it needs no
/// other.
const BASIC: [&str; 19] = [
    "str.++",
    "str.len",
    "seq.++",
    "seq.len",
    "seq.unit",
    "select",
    "store",
    "bvadd",
    "bvsub",
    "bvneg",
    "bvnot",
    "concat",
    "extract",
    "zero_extend",
    "sign_extend",
    "bvult",
    "+",
    "-",
    "<",
];
const CONNECTIVES: [&str; 11] =
    ["not", "and", "or", "=>", "xor", "ite", "=", "distinct", "true", "false", "bvcomp"];
/// A script needs some predicate, so one of these may be in it only to hold the function that is
/// the cause.
const PREDICATES: [&str; 5] =
    ["str.contains", "str.prefixof", "str.suffixof", "str.<", "str.in_re"];
const NONLINEAR_BITS: [&str; 6] = ["bvmul", "bvudiv", "bvurem", "bvsdiv", "bvsrem", "bvsmod"];
/// Operators, and those that solvers define by them.
const DEFINING: [(&str, &[&str]); 4] = [
    ("str.contains", &["str.indexof", "str.replace", "str.replace_all", "seq.last_indexof"]),
    ("str.prefixof", &["str.<", "str.contains"]),
    ("str.substr", &["str.at", "str.prefixof", "str.suffixof", "str.contains"]),
    ("str.to_int", &["str.from_int"]),
];
/// From this width on, those are hard for every solver that bit-blasts.
const WIDE: u32 = 8;

#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(default)]
#[expect(clippy::struct_excessive_bools, reason = "independent facts about a script")]
pub(crate) struct Signature {
    pub(crate) operators: Operators,
    /// The commands without which the target is quick.
    #[serde(skip_serializing_if = "BTreeSet::is_empty")]
    pub(crate) needs: BTreeSet<Need>,
    /// The operators of terms that only the reference simplifies, where the target is quick on the
    /// simplified script.
    pub(crate) missing_rewrites: Operators,
    /// Whether [`MEMBERSHIP`] among those means only that operator. In the stores of releases it
    /// means any regular expression.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub(crate) membership_only: bool,
    /// Whether the one missing rewrite is all that it needs: the reference is slow too where it
    /// cannot apply that.
    pub(crate) sufficient: bool,
    /// Whether the reference is another version of the target.
    pub(crate) regression: bool,
    /// Whether that has another version number too. The two then differ in many places.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub(crate) across_releases: bool,
    /// The changed functions that the target runs on it, or on the terms of its missing rewrites.
    /// Empty unless the builds differ in few.
    #[serde(skip_serializing_if = "BTreeSet::is_empty")]
    pub(crate) changes: BTreeSet<Change>,
    /// Whether those are not at fault, because the reference does no better on other seeds. It must
    /// then hide no regression in them.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub(crate) is_luck: bool,
    /// If releases between the two are set up.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(crate) onset: Option<Onset>,
    /// Whether it needs a wide multiplication or division.
    pub(crate) known_limit: bool,
    /// Whether the target says `unknown` at once, instead of being slow.
    pub(crate) gives_up: bool,
    /// Whether the target takes much memory, instead of being slow.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub(crate) takes_memory: bool,
    /// Empty where it was not recorded.
    pub(crate) theory: String,
}

/// Whether an operator tells something about a cause.
pub(super) fn is_specific(operator: &str) -> bool {
    !BASIC.contains(&operator) && !CONNECTIVES.contains(&operator)
}

pub(super) fn is_predicate(operator: &str) -> bool {
    PREDICATES.contains(&operator)
}

/// The operators of a script that have this common name.
fn spellings(name: &str, script: &Script) -> BTreeSet<&'static str> {
    let own = |(term, common)| match script.terms.head(term) {
        Head::Operator(operator) if common == name => Some(operator.name()),
        _ => None,
    };
    applications(script).filter_map(own).collect()
}

impl Signature {
    /// That of a script which needs all its operators.
    pub(crate) fn of(script: &Script) -> Self {
        let all: BTreeSet<&str> = applications(script).map(|(_, name)| name).collect();
        let mut operators: Operators =
            all.iter().filter(|name| is_specific(name)).map(|&name| name.into()).collect();
        if operators.contains(OPEN_RANGE) {
            operators.remove(MEMBERSHIP);
        }
        if operators.is_empty() {
            operators.extend(BASIC.into_iter().find(|name| all.contains(name)).map(str::to_owned));
        }
        let is_wide = |term| script.terms.sort(term).width().is_some_and(|width| width >= WIDE);
        let known_limit = applications(script)
            .any(|(term, name)| NONLINEAR_BITS.contains(&name) && is_wide(term));
        let (needs, theory) = (Need::all_of(script), theory_of(script).to_owned());
        Signature { operators, needs, known_limit, theory, ..Signature::default() }
    }

    /// What all witnesses of a cause with this first witness must share.
    pub(crate) fn key(&self) -> Self {
        let operators =
            self.named().iter().map(|name| operator_of_rewrite(name).to_owned()).collect();
        Signature { operators, ..self.clone() }
    }

    /// The operators that its cause is named after.
    pub(super) fn named(&self) -> &Operators {
        if self.missing_rewrites.is_empty() { &self.operators } else { &self.missing_rewrites }
    }

    pub(super) fn lacks_rewrite(&self, name: &str) -> bool {
        self.missing_rewrites.contains(name)
            || (!self.membership_only && self.missing_rewrites.contains(operator_of_rewrite(name)))
    }

    pub(super) fn shares_rewrite(&self, other: &Signature) -> bool {
        self.missing_rewrites.iter().any(|it| other.lacks_rewrite(it))
            || other.missing_rewrites.iter().any(|it| self.lacks_rewrite(it))
    }

    /// This key in words, with each operator as the witness's `script` spells it. A missing rewrite
    /// is named by the outer term, so they add an open range that the witness needs.
    pub(super) fn summary(&self, witness: Option<&Signature>, script: &Script) -> String {
        let mut words = self.to_string();
        for name in &self.operators {
            let own = spellings(name, script);
            if !own.is_empty() && !own.contains(name.as_str()) {
                words = words.replace(
                    &code(name),
                    &own.into_iter().map(code).collect::<Vec<_>>().join(" or "),
                );
            }
        }
        let is_open = |it: &Signature| it.operators.contains(OPEN_RANGE);
        if witness.is_some_and(is_open) && !is_open(self) {
            return format!("{words}, on {}", listed(&Operators::from([OPEN_RANGE.to_owned()])));
        }
        words
    }

    /// Whether a solver meets this operator in a script of this signature, or in the definitions of
    /// its operators.
    pub(super) fn leads_to(&self, operator: &str) -> bool {
        let mut defined =
            DEFINING.iter().filter(|(by, _)| *by == operator).flat_map(|(_, defined)| *defined);
        !is_specific(operator)
            || self.operators.contains(operator)
            || defined.any(|it| self.operators.contains(*it))
    }

    /// The change that is its cause, because it runs no other.
    pub(super) fn only_change(&self) -> Option<&Change> {
        self.changes.first().filter(|_| self.changes.len() == 1 && !self.is_luck)
    }

    /// Whether both run changed functions, and none in common.
    pub(super) fn runs_other_changes(&self, other: &Signature) -> bool {
        let is_shared = |ours: &Change| other.changes.iter().any(|it| it.function == ours.function);
        !self.changes.is_empty() && !other.changes.is_empty() && !self.changes.iter().any(is_shared)
    }

    /// Whether different releases cure the two.
    pub(super) fn begins_elsewhere(&self, other: &Signature) -> bool {
        self.onset
            .as_ref()
            .zip(other.onset.as_ref())
            .is_some_and(|(one, other)| !one.agrees_with(other))
    }

    /// Whether the two need different commands, or are about different theories. A missing rewrite
    /// shows in all.
    pub(super) fn is_apart_from(&self, other: &Signature) -> bool {
        (self.theory != other.theory
            || self.takes_memory != other.takes_memory
            || !self.needs.symmetric_difference(&other.needs).all(|it| self.implies(it)))
            && [self, other]
                .iter()
                .all(|it| !it.theory.is_empty() && it.missing_rewrites.is_empty())
    }

    /// Whether its theory already says that. The stores of releases have the theory, but no needs.
    fn implies(&self, need: &Need) -> bool {
        *need == Need::Incremental && self.theory == "incremental"
    }

    /// Whether all that cures this key also cures a script without a missing rewrite: the removal
    /// of a command or of an operator. Both must fail in the same way.
    pub(super) fn is_cured_like(&self, script: &Signature) -> bool {
        self.missing_rewrites.is_empty()
            && !self.is_apart_from(script)
            && self.gives_up == script.gives_up
            && self.operators.is_empty() == script.operators.is_empty()
            && self.operators.is_subset(&script.operators)
    }

    /// Whether a script of that signature has all that this one needs.
    pub(crate) fn would_explain(&self, script: &Signature) -> bool {
        self.operators.is_subset(&script.operators)
            && self.needs.is_subset(&script.needs)
            && (self.theory == script.theory || !self.missing_rewrites.is_empty())
    }

    /// Whether two regressions between releases have anything in common that one change may have
    /// caused.
    pub(super) fn resembles(&self, other: &Signature) -> bool {
        self.across_releases
            && !self.begins_elsewhere(other)
            && (!self.operators.is_disjoint(&other.operators)
                || !self.needs.is_disjoint(&other.needs)
                || (self.gives_up && other.gives_up)
                || (self.theory == other.theory && self.has_few_operators()))
    }

    /// Whether its theory says more about the cause than its operators do.
    pub(super) fn has_few_operators(&self) -> bool {
        !["", "strings", "bit-vectors"].contains(&self.theory.as_str())
    }

    pub(super) fn has_function(&self) -> bool {
        self.operators.iter().any(|name| !is_predicate(name))
    }

    /// Whether a search will likely find a better witness: it has many operators, or needs more
    /// than its missing rewrite.
    pub(super) fn is_vague(&self) -> bool {
        let is_exact = self.known_limit || self.sufficient || self.only_change().is_some();
        !is_exact && (self.operators.len() > 2 || !self.missing_rewrites.is_empty())
    }

    /// Keeps only the operators of a pattern, which is slow in fresh scripts without the others.
    pub(super) fn restrict_to(&mut self, pattern: &str) {
        let script = parse(pattern, "", &ParseOptions::default()).unwrap_or_default();
        let shared = &Signature::of(&script).operators & &self.operators;
        if !shared.is_empty() {
            self.operators = shared;
        }
    }

    /// Orders signatures by how exactly they point at one cause, the most exact first.
    pub(crate) fn vagueness(&self) -> (bool, bool, usize, usize) {
        (
            !self.sufficient,
            self.missing_rewrites.is_empty(),
            self.missing_rewrites.len(),
            self.operators.len(),
        )
    }

    /// The sets of operators that a script without this cause does not have.
    pub(super) fn avoided(&self) -> Vec<Operators> {
        if self.known_limit {
            return NONLINEAR_BITS.iter().map(|&name| Operators::from([name.into()])).collect();
        }
        let is_all = self.needs.is_empty() && self.operators.iter().all(|name| is_specific(name));
        Vec::from_iter(is_all.then(|| self.named().clone()))
    }
}

/// Operators as Markdown.
pub(super) fn listed(operators: &Operators) -> String {
    let words = |name: &String| {
        code(name) + if name == OPEN_RANGE { " with an argument that is not a literal" } else { "" }
    };
    operators.iter().map(words).collect::<Vec<_>>().join(" and ")
}

impl fmt::Display for Signature {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let is_said = |need: &Need| {
            self.implies(need) && !self.known_limit && self.missing_rewrites.is_empty()
        };
        let needs: Vec<String> =
            self.needs.iter().filter(|it| !is_said(it)).map(Need::to_string).collect();
        if needs.is_empty() {
            return self.write_terms(f);
        }
        if !self.operators.is_empty() || self.has_few_operators() {
            self.write_terms(f)?;
            f.write_str(if self.missing_rewrites.is_empty() { " and " } else { ", with " })?;
        }
        f.write_str(&needs.join(" and "))
    }
}

fn theory_in_words(theory: &str) -> String {
    match theory {
        "incremental" => "incremental solving".to_owned(),
        "unchecked" => "an assertion that mulstringfuzz cannot sort-check".to_owned(),
        "functions" => "Boolean terms or uninterpreted functions".to_owned(),
        _ => theory.replace('-', " "),
    }
}

impl Signature {
    fn write_terms(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match () {
            () if self.known_limit => {
                f.write_str("wide multiplication or division (a known limit)")
            }
            () if !self.missing_rewrites.is_empty() => {
                write!(f, "a missing rewrite of {}", listed(&self.missing_rewrites))
            }
            // Its operators may be such as `sin`.
            () if self.theory == "linear-arithmetic" && !self.operators.is_empty() => {
                write!(f, "arithmetic with {}", listed(&self.operators))
            }
            () if self.has_few_operators() => {
                let operators = if self.operators.is_empty() {
                    String::new()
                } else {
                    format!(" with {}", listed(&self.operators))
                };
                write!(f, "{}{operators}", theory_in_words(&self.theory))
            }
            () if self.operators.is_empty() => f.write_str("no particular operator"),
            () => f.write_str(&listed(&self.operators)),
        }
    }
}
