//! Guesses at a shared cause, by stacks, patterns and related operators. They are for solvers that
//! differ in few places, and for different solvers, where no rewrite or commit can tell.

use super::{Cause, Link};
use crate::defects::explain::stacks::likeness;
use crate::defects::store::entry::Entry;
use crate::defects::store::signature::{Signature, is_specific};

/// Two witnesses whose sampled stacks are at least so alike are stuck in the same code.
pub(super) const ALIKE: f64 = 0.5;
/// Below this they are stuck in different code.
const UNLIKE: f64 = 0.3;
/// [`ALIKE`] for two that share no operator.
const VERY_ALIKE: f64 = 0.6;

/// A cause, and a candidate that may have it.
pub(super) struct Pair<'a> {
    pub(super) cause: &'a Cause,
    pub(super) entry: &'a Entry,
    pub(super) entries: &'a [Entry],
}

impl Pair<'_> {
    pub(super) fn witnesses(&self) -> impl Iterator<Item = &Entry> {
        self.cause.witnesses.iter().map(|&(id, _)| &self.entries[id])
    }

    pub(super) fn by_pattern(&self) -> Option<Link> {
        let mut patterns = self.witnesses().filter_map(|witness| witness.pattern.as_ref());
        patterns.any(|(_, pattern)| pattern.occurs(self.entry.script())).then_some(Link::Pattern)
    }

    /// How alike the candidate's stacks are to the nearest witness's.
    pub(super) fn stacks(&self) -> Option<f64> {
        let ours = &self.entry.reduced.as_ref()?.stacks;
        self.witnesses()
            .take(8)
            .filter_map(|it| likeness(ours, &it.reduced.as_ref()?.stacks))
            .reduce(f64::max)
    }

    /// For a candidate without a missing rewrite. `rewrites` is the number of causes that are
    /// missing rewrites.
    pub(super) fn guess(
        &self,
        key: &Signature,
        signature: &Signature,
        rewrites: usize,
    ) -> Option<Link> {
        let entry = self.entry;
        // Two parts of one script are each slow without the other, so a guess needs a witness from
        // another script.
        let may_guess = || {
            rewrites <= 1 && self.witnesses().any(|witness| witness.found.text != entry.found.text)
        };
        let is_plain = |it: &Signature| !it.operators.iter().any(|name| is_specific(name));
        if !key.missing_rewrites.is_empty() && !entry.found.is_known {
            // A solver also rewrites the terms that it makes during its search. Of several missing
            // rewrites, any may do that. A new cause also shows without a known one's operator, so
            // only that operator itself counts as known.
            let meets = |it: &String| {
                if self.cause.known.is_some() {
                    signature.operators.contains(it)
                } else {
                    may_guess() && signature.leads_to(it)
                }
            };
            key.operators.iter().any(meets).then(|| Link::Operators(self.stacks()))
        } else if key.missing_rewrites.is_empty()
            && key.has_few_operators()
            && key.gives_up == signature.gives_up
            && (key.gives_up || (is_plain(key) && is_plain(signature)))
        {
            self.stacks().is_none_or(|alike| alike >= UNLIKE).then_some(Link::Theory)
        } else if key.operators.is_disjoint(&signature.operators) {
            // Where two versions differ in few places, the same loop is more likely one change than
            // two.
            let is_like = |it: &Signature| {
                !it.operators.is_empty() && it.operators.is_subset(&signature.operators)
            };
            let like_one = || {
                (entry.reduced.is_none()
                    && self.witnesses().filter_map(Entry::signature).any(is_like))
                .then_some(Link::Witness)
            };
            let by_stacks = || {
                let is_near =
                    |alike: &f64| signature.regression && may_guess() && *alike >= VERY_ALIKE;
                self.stacks().filter(is_near).map(Link::Stacks)
            };
            self.by_pattern().or_else(by_stacks).or_else(like_one)
        } else if key.operators.is_subset(&signature.operators) {
            let (alike, may_be_function) =
                (self.stacks(), signature.has_function() && !key.has_function());
            (!may_be_function || alike.is_none_or(|alike| alike >= UNLIKE))
                .then_some(Link::Operators(alike))
        } else {
            self.by_pattern()
                .or_else(|| self.stacks().filter(|alike| *alike >= ALIKE).map(Link::Stacks))
        }
    }
}
