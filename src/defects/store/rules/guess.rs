//! The last rule guesses by stacks, patterns and related operators. It serves different solvers,
//! and builds that differ in few places, where no rewrite or commit can tell.

use super::{Pair, Ruling};
use crate::defects::explain::stacks::likeness;
use crate::defects::store::link::{ALIKE, Link};
use crate::defects::store::operators::is_specific;
use crate::defects::store::signature::{Pairing, Signature};

/// Two reduced scripts whose stacks are less alike than this are stuck in different code.
const UNLIKE: f64 = 0.3;
/// The stacks of two reduced scripts that share no operator must be so alike.
const VERY_ALIKE: f64 = 0.6;
/// The reduced scripts of a cause whose stacks are compared.
const MOST_COMPARED: usize = 8;
/// Operators, and those that solvers define by them.
const DEFINING: [(&str, &[&str]); 4] = [
    ("str.contains", &["str.indexof", "str.replace", "str.replace_all", "seq.last_indexof"]),
    ("str.prefixof", &["str.<", "str.contains"]),
    ("str.substr", &["str.at", "str.prefixof", "str.suffixof", "str.contains"]),
    ("str.to_int", &["str.from_int"]),
];

pub(super) fn by_resemblance(pair: &Pair<'_>) -> Ruling {
    let link = match pair.signatures() {
        Some((key, signature)) => pair.guess(key, signature),
        None => pair.link_by_pattern(),
    };
    link.map_or(Ruling::Unknown, Ruling::Same)
}

impl Pair<'_> {
    /// How alike the candidate's stacks are to the nearest reduced script's.
    pub(super) fn stack_likeness(&self) -> Option<f64> {
        let ours = &self.candidate.reduced.as_ref()?.stacks;
        let compared = self.reduced.iter().take(MOST_COMPARED);
        compared.filter_map(|it| likeness(ours, &it.reduced.as_ref()?.stacks)).reduce(f64::max)
    }

    fn guess(&self, key: &Signature, signature: &Signature) -> Option<Link> {
        let stacks = self.stack_likeness();
        let stacks_differ = stacks.is_some_and(|alike| alike < UNLIKE);

        if !key.rewrites.is_empty() && !self.candidate.found.is_known() {
            self.may_meet_rewrite(key, signature).then_some(Link::Operators(stacks))
        } else if is_theory_all_to_go_by(key, signature) {
            (!stacks_differ).then_some(Link::Theory)
        } else if key.operators.is_disjoint(&signature.operators) {
            self.link_by_pattern().or_else(|| self.link_without_operators(signature, stacks))
        } else if key.operators.is_subset(&signature.operators) {
            // The cause's predicate may only hold a function of the candidate that is at fault.
            let adds_function = signature.has_function() && !key.has_function();
            (!(adds_function && stacks_differ)).then_some(Link::Operators(stacks))
        } else {
            self.link_by_pattern().or(stacks.filter(|&alike| alike >= ALIKE).map(Link::Stacks))
        }
    }

    /// A solver also rewrites the terms that it makes during its search.
    fn may_meet_rewrite(&self, key: &Signature, signature: &Signature) -> bool {
        // A new cause also shows without a known one's operator, so only that operator is known.
        if self.is_cause_known() {
            return !key.operators.is_disjoint(&signature.operators);
        }
        self.may_guess() && key.operators.iter().any(|it| leads_to(signature, it))
    }

    /// Of several missing rewrites, any may be at fault. Two parts of one script are each slow
    /// without the other, so a guess also needs one that was reduced from another script.
    fn may_guess(&self) -> bool {
        self.rewrite_causes <= 1
            && self.reduced.iter().any(|it| it.found.text != self.candidate.found.text)
    }

    fn link_by_pattern(&self) -> Option<Link> {
        let mut patterns = self.reduced.iter().filter_map(|it| it.pattern.as_ref());
        patterns.any(|(_, it)| it.occurs(self.candidate.script())).then_some(Link::Pattern)
    }

    fn link_without_operators(&self, signature: &Signature, stacks: Option<f64>) -> Option<Link> {
        // Where two builds differ in few places, the same loop is more likely one change than two.
        if let Some(alike @ VERY_ALIKE..) = stacks
            && signature.pairing == Pairing::Builds
            && self.may_guess()
        {
            return Some(Link::Stacks(alike));
        }

        let mut signatures = self.reduced.iter().filter_map(|it| it.signature());
        let is_like_one = signatures
            .any(|it| !it.operators.is_empty() && it.operators.is_subset(&signature.operators));
        (is_like_one && self.candidate.reduced.is_none()).then_some(Link::AnotherScript)
    }
}

/// Whether both fail in the same way, in a theory whose operators do not tell them apart.
fn is_theory_all_to_go_by(key: &Signature, signature: &Signature) -> bool {
    let is_plain = |it: &Signature| !it.operators.iter().any(|name| is_specific(name));
    key.rewrites.is_empty()
        && key.theory.names_cause()
        && key.symptom == signature.symptom
        && (key.symptom.ends_early() || (is_plain(key) && is_plain(signature)))
}

/// Whether a solver meets this operator in a script, or in the definitions of its operators.
fn leads_to(script: &Signature, operator: &str) -> bool {
    let mut defined = DEFINING.iter().filter(|(by, _)| *by == operator).flat_map(|(_, it)| *it);
    !is_specific(operator)
        || script.operators.contains(operator)
        || defined.any(|it| script.operators.contains(*it))
}
