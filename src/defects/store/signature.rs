//! What a script needs to fail, whatever its literals and names are, and how it fails.

pub(super) mod words;

use std::collections::BTreeSet;

use serde::{Deserialize, Serialize};

use crate::defects::cause::operators::{
    BASIC, MEMBERSHIP, OPEN_RANGE, Operators, applications, is_predicate, is_specific,
    operator_of_rewrite,
};
use crate::defects::cause::{Diagnosis, MissingRewrites, Onset};
use crate::defects::explain::Change;
use crate::defects::growth::Growing;
use crate::defects::oracle::judge::Symptom;
use crate::defects::oracle::needs::Need;
use crate::defects::oracle::support::Support;
use crate::defects::oracle::theory::Theory;
use crate::defects::reports::Doubt;
use msf_smt::smtlib::parser::{ParseOptions, parse};
use msf_smt::smtlib::script::Script;

const NONLINEAR_BITS: [&str; 6] = ["bvmul", "bvudiv", "bvurem", "bvsdiv", "bvsrem", "bvsmod"];
/// From this width on, multiplication and division are hard for every solver that bit-blasts.
const WIDE: u32 = 8;

/// The evidence by which scripts are grouped into causes.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[serde(remote = "Self", default)]
#[expect(clippy::struct_excessive_bools, reason = "each is a fact of its own, and is stored")]
pub(crate) struct Signature {
    pub(crate) operators: Operators,
    /// The commands without which the target is quick.
    #[serde(skip_serializing_if = "BTreeSet::is_empty")]
    pub(crate) needs: BTreeSet<Need>,
    pub(crate) theory: Theory,
    pub(crate) support: Support,
    pub(crate) symptom: Symptom,
    pub(crate) pairing: Pairing,
    /// Whether it is of a user's script, whose own diagnosis it has.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub(crate) is_users: bool,
    /// Whether its operators and commands are only what a large query has. Nothing has tested them.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub(crate) is_rough: bool,
    #[serde(flatten)]
    pub(crate) rewrites: MissingRewrites,
    /// The changed functions that the target runs on the script, or on the terms of its missing
    /// rewrites. Empty unless two builds differ in few functions.
    #[serde(skip_serializing_if = "BTreeSet::is_empty")]
    pub(crate) changes: BTreeSet<Change>,
    /// Whether the script runs changed functions, but fails by luck. It must then hide no
    /// regression in those functions.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub(crate) is_luck: bool,
    /// `None` unless releases between the reference and the target are set up.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(crate) onset: Option<Onset>,
    /// `None` unless the reference is another release, and answers the script.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(crate) diagnosis: Option<Diagnosis>,
    /// Why a defect with this script is ranked last: by its confirmation, or until then by its
    /// diagnosis.
    #[serde(rename = "fold", skip_serializing_if = "Option::is_none")]
    pub(crate) doubt: Option<Doubt>,
    /// Whether the script needs a wide multiplication or division.
    pub(crate) known_limit: bool,
    /// The template of a script that is slow by its size. The script of the form is then only its
    /// small example.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(crate) growing: Option<Box<Growing>>,
}

/// What the target and the reference are to each other.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub(crate) enum Pairing {
    /// Different solvers.
    #[default]
    Solvers,
    /// One solver with one version number. The two mostly differ in few places.
    Builds,
    /// One solver with two version numbers. The two differ in many places.
    Releases,
}

/// How exactly a signature points at one cause. The most exact is the least.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct Vagueness {
    lacks_sufficient_rewrite: bool,
    lacks_rewrite: bool,
    rewrites: usize,
    operators: usize,
}

impl Signature {
    /// The signature of a script that needs all its operators and commands.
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

        Signature {
            operators,
            needs: Need::all_of(script),
            theory: Theory::of(script),
            known_limit,
            ..Signature::default()
        }
    }

    pub(super) fn of_template(growing: Growing) -> Self {
        let example = growing.template.example();
        Signature {
            symptom: Symptom::Growth,
            support: Support::of(&example),
            doubt: growing.function.is_sat_search().then_some(Doubt::Search),
            known_limit: false,
            growing: Some(Box::new(growing)),
            ..Signature::of(&example)
        }
    }

    /// The signature of the cause that this reduced script stands for.
    pub(crate) fn key(&self) -> Self {
        Signature { operators: self.name_operators(), ..self.clone() }
    }

    /// The operators of its cause, as a solver's search sees them.
    pub(super) fn name_operators(&self) -> Operators {
        self.naming_operators().iter().map(|it| operator_of_rewrite(it).to_owned()).collect()
    }

    /// The cause in a line of Markdown, as far as short runs show it.
    pub(crate) fn headline(&self) -> String {
        let summary = self.key().to_string();
        let has_chain = self.growing.as_ref().is_some_and(|it| it.chain.is_some());
        match &self.diagnosis {
            Some(diagnosis) => diagnosis.headline(&summary, self.rewrites.sufficient || has_chain),
            None => summary,
        }
    }

    /// The operators that the cause is named after.
    pub(super) fn naming_operators(&self) -> &Operators {
        if self.rewrites.is_empty() { &self.operators } else { &self.rewrites.operators }
    }

    /// The changed function that is the cause, because the script runs no other.
    pub(super) fn only_change(&self) -> Option<&Change> {
        if self.changes.len() == 1 && !self.is_luck { self.changes.first() } else { None }
    }

    /// Whether its cause shows with many operators, as one change between releases does. A lost
    /// rewrite needs its operator, and is stuck anywhere.
    pub(super) fn covers_component(&self) -> bool {
        self.diagnosis.is_some() && !self.rewrites.sufficient
    }

    /// Whether the theory already says that the script has this need. Stores of format 4 have the
    /// theory, but no needs.
    pub(super) fn theory_implies(&self, need: &Need) -> bool {
        *need == Need::Incremental && self.theory == Theory::Incremental
    }

    /// Whether one of the operators is no predicate.
    pub(super) fn has_function(&self) -> bool {
        self.operators.iter().any(|name| !is_predicate(name))
    }

    pub(super) fn set_diagnosis(&mut self, diagnosis: Diagnosis) {
        self.doubt = Doubt::of(self.support, diagnosis.robustness, diagnosis.answer);
        self.diagnosis = Some(diagnosis);
    }

    /// Whether a search will likely find a better reduced script: this one has many operators, or
    /// needs more than its missing rewrite.
    pub(super) fn is_vague(&self) -> bool {
        let is_exact = self.known_limit
            || self.growing.is_some()
            || self.rewrites.sufficient
            || self.only_change().is_some()
            || self.diagnosis.is_some();
        !is_exact && (self.operators.len() > 2 || !self.rewrites.is_empty())
    }

    pub(crate) fn vagueness(&self) -> Vagueness {
        Vagueness {
            lacks_sufficient_rewrite: !self.rewrites.sufficient,
            lacks_rewrite: self.rewrites.is_empty(),
            rewrites: self.rewrites.operators.len(),
            operators: self.operators.len(),
        }
    }

    /// Keeps only the operators of a pattern, which is slow in fresh scripts without the others.
    pub(super) fn restrict_to(&mut self, pattern: &str) {
        let script = parse(pattern, "", &ParseOptions::default()).unwrap_or_default();
        let shared = &Signature::of(&script).operators & &self.operators;
        if !shared.is_empty() {
            self.operators = shared;
        }
    }

    /// The sets of operators that a search leaves out to avoid this cause.
    pub(super) fn avoided(&self) -> Vec<Operators> {
        if self.known_limit {
            return NONLINEAR_BITS.iter().map(|&name| Operators::from([name.into()])).collect();
        }

        let is_avoidable = self.needs.is_empty() && self.operators.iter().all(|it| is_specific(it));
        if is_avoidable { vec![self.naming_operators().clone()] } else { Vec::new() }
    }
}
