//! Which candidates share a cause. This is a function of the stored facts: it runs no solver, and a new witness can correct it.

use std::collections::BTreeMap;

use super::entry::Entry;
use super::signature::{Signature, is_specific, listed};
use crate::defects::explain::stacks::likeness;
use crate::defects::reports::{Certainty, Joined};

/// Two witnesses whose sampled stacks are at least so alike are stuck in the same code.
const ALIKE: f64 = 0.5;
/// Below this they are stuck in different code.
const UNLIKE: f64 = 0.3;
/// [`ALIKE`] for two that share no operator.
const VERY_ALIKE: f64 = 0.6;

/// Why a candidate belongs to a cause, from the weakest reason to the strongest.
#[derive(Clone, Copy, Debug, PartialEq, PartialOrd)]
pub(super) enum Link {
    /// It needs the operators of a witness that was joined by its stacks.
    Witness,
    /// Both are of one theory, and neither operators nor stacks can tell more.
    Theory,
    /// Its stacks are so alike.
    Stacks(f64),
    /// The pattern of a witness occurs in it.
    Pattern,
    /// It needs the cause's operators. With the likeness of the stacks, if both were sampled.
    Operators(Option<f64>),
    KnownLimit,
    Rewrite,
    /// It equals a witness up to names and literals.
    Shape,
    /// It fails from the same commit on as a witness.
    Culprit,
    First,
}

/// One cause and its candidates.
#[derive(Clone, Debug)]
pub(crate) struct Cause {
    /// What its candidates share.
    pub(crate) key: Option<Signature>,
    /// The reduced candidates, the most exact first.
    pub(super) witnesses: Vec<(usize, Link)>,
    /// The candidates that were not reduced.
    pub(super) attributed: Vec<(usize, Link)>,
    /// The witness that is reported: the first confirmed one, else the first that is not refuted.
    pub(crate) best: usize,
    /// The lowest number of its witnesses.
    pub(crate) number: Option<u32>,
    /// A candidate from `--known` that has this cause.
    pub(super) known: Option<usize>,
}

impl Cause {
    pub(super) fn members(&self) -> impl Iterator<Item = (usize, Link)> {
        self.witnesses.iter().chain(&self.attributed).copied()
    }

    /// `rewrites` is the number of causes that are missing rewrites.
    fn link(&self, entry: &Entry, entries: &[Entry], rewrites: usize) -> Option<Link> {
        let witnesses = || self.witnesses.iter().map(|&(id, _)| &entries[id]);
        let by_pattern = || {
            let mut patterns = witnesses().filter_map(|witness| witness.pattern.as_ref());
            patterns.any(|(_, pattern)| pattern.occurs(entry.script())).then_some(Link::Pattern)
        };
        let stacks = || {
            let ours = &entry.reduced.as_ref()?.stacks;
            witnesses().take(8).filter_map(|it| likeness(ours, &it.reduced.as_ref()?.stacks)).reduce(f64::max)
        };
        // Two parts of one script are each slow without the other, so a guess needs a witness from another script.
        let may_guess = || rewrites <= 1 && witnesses().any(|witness| witness.found.text != entry.found.text);
        match entry
            .culprit
            .as_ref()
            .and_then(|ours| witnesses().find_map(|it| ours.is_same_cause(it.culprit.as_ref()?)))
        {
            Some(true) => return Some(Link::Culprit),
            Some(false) => return None,
            None => {}
        }
        if witnesses().any(|witness| witness.shape == entry.shape) {
            return Some(Link::Shape);
        }
        let (Some(key), Some(signature)) = (&self.key, entry.signature()) else { return by_pattern() };
        let is_plain = |it: &Signature| !it.operators.iter().any(|name| is_specific(name));
        let has_rewrites = !key.missing_rewrites.is_empty() || !signature.missing_rewrites.is_empty();
        if key.is_apart_from(signature) && !key.known_limit {
            None
        } else if !has_rewrites
            && key.has_few_operators()
            && key.gives_up == signature.gives_up
            && (key.gives_up || (is_plain(key) && is_plain(signature)))
        {
            stacks().is_none_or(|alike| alike >= UNLIKE).then_some(Link::Theory)
        } else if (key.known_limit || signature.known_limit) && !key.regression && !signature.regression {
            (key.known_limit == signature.known_limit).then_some(Link::KnownLimit)
        } else if !signature.missing_rewrites.is_empty() {
            (!signature.missing_rewrites.is_disjoint(&key.missing_rewrites)).then_some(Link::Rewrite)
        } else if !key.missing_rewrites.is_empty() && !entry.found.is_known {
            // A solver also rewrites the terms that it makes during its search. Of several missing rewrites, any may do that.
            // A new cause also shows without a known one's operator, so only that operator itself counts as known.
            let meets = |it: &String| {
                if self.known.is_some() {
                    signature.operators.contains(it)
                } else {
                    may_guess() && signature.leads_to(it)
                }
            };
            key.operators.iter().any(meets).then(|| Link::Operators(stacks()))
        } else if key.operators.is_disjoint(&signature.operators) {
            // Where two versions differ in few places, the same loop is more likely one change than two.
            let is_like = |it: &Signature| !it.operators.is_empty() && it.operators.is_subset(&signature.operators);
            let like_one = || {
                (entry.reduced.is_none() && witnesses().filter_map(Entry::signature).any(is_like))
                    .then_some(Link::Witness)
            };
            let by_stacks = || {
                stacks().filter(|alike| signature.regression && may_guess() && *alike >= VERY_ALIKE).map(Link::Stacks)
            };
            by_pattern().or_else(by_stacks).or_else(like_one)
        } else if key.operators.is_subset(&signature.operators) {
            let (alike, may_be_function) = (stacks(), signature.has_function() && !key.has_function());
            (!may_be_function || alike.is_none_or(|alike| alike >= UNLIKE)).then_some(Link::Operators(alike))
        } else {
            by_pattern().or_else(|| stacks().filter(|alike| *alike >= ALIKE).map(Link::Stacks))
        }
    }

    /// A link in words.
    pub(super) fn joined(&self, link: Link) -> Joined {
        let operators = self.key.as_ref().map(|key| listed(&key.operators)).unwrap_or_default();
        let (certainty, because) = match link {
            Link::First => (Certainty::High, "the others are compared with it".to_owned()),
            Link::Culprit => (Certainty::High, "it has the same first bad commit".to_owned()),
            Link::Theory => (Certainty::Low, "it fails in the same way in the same theory".to_owned()),
            Link::Shape => (Certainty::High, "it equals a witness up to names and literals".to_owned()),
            Link::Rewrite => (Certainty::High, format!("the reference's rewrite of {operators} makes it quick")),
            Link::KnownLimit => (Certainty::Medium, "it needs a wide multiplication or division".to_owned()),
            Link::Pattern => (Certainty::Medium, "the learned pattern occurs in it".to_owned()),
            Link::Operators(None) => (Certainty::Low, format!("it needs {operators}")),
            Link::Operators(Some(alike)) => (
                if alike >= ALIKE { Certainty::Medium } else { Certainty::Low },
                format!("it needs {operators}; its stacks agree to {:.0} %", 100.0 * alike),
            ),
            Link::Witness => (Certainty::Low, "it needs the operators of another witness".to_owned()),
            Link::Stacks(alike) => (Certainty::Low, format!("its stacks agree to {:.0} %", 100.0 * alike)),
        };
        Joined { because, certainty }
    }
}

/// All causes.
#[derive(Clone, Debug, Default)]
pub(super) struct Grouping {
    pub(super) causes: Vec<Cause>,
    cause_of: BTreeMap<usize, usize>,
}

impl Grouping {
    pub(super) fn cause_of(&self, id: usize) -> Option<&Cause> {
        self.cause_of.get(&id).map(|&index| &self.causes[index])
    }

    /// Takes in new facts about these candidates. Only a fact about a witness or a member can change the others.
    pub(super) fn update(&mut self, entries: &[Entry], changed: &[usize]) {
        if changed.iter().any(|id| entries[*id].is_witness() || self.cause_of.contains_key(id)) {
            *self = Grouping::of_witnesses(entries);
            (0..entries.len()).for_each(|id| self.attribute(id, entries));
        } else {
            for &id in changed {
                self.attribute(id, entries);
            }
        }
    }

    /// The most exact witnesses come first and start the causes, so that a vague one cannot join two of them.
    fn of_witnesses(entries: &[Entry]) -> Self {
        let mut witnesses: Vec<usize> = (0..entries.len()).filter(|&id| entries[id].is_witness()).collect();
        witnesses.sort_by_key(|&id| (entries[id].signature().map(Signature::vagueness), entries[id].tokens, id));
        let mut grouping = Grouping::default();
        for id in witnesses {
            let signature = entries[id].signature();
            let (index, link) = grouping.nearest(&entries[id], entries).unwrap_or_else(|| {
                let (key, witnesses, attributed) = (signature.map(Signature::key), Vec::new(), Vec::new());
                grouping.causes.push(Cause { key, witnesses, attributed, best: id, number: None, known: None });
                (grouping.causes.len() - 1, Link::First)
            });
            let cause = &mut grouping.causes[index];
            if let (Link::Stacks(_), Some(key), Some(signature)) = (link, &mut cause.key, signature)
                && !key.operators.is_disjoint(&signature.operators)
            {
                key.operators.retain(|operator| signature.operators.contains(operator));
            }
            let doubt = |entry: &Entry| (!entry.is_confirmed(), entry.is_refuted());
            if doubt(&entries[id]) < doubt(&entries[cause.best]) {
                cause.best = id;
            }
            cause.number = cause.number.into_iter().chain(entries[id].number).min();
            cause.known = cause.known.or(entries[id].found.is_known.then_some(id));
            cause.witnesses.push((id, link));
            grouping.cause_of.insert(id, index);
        }
        grouping
    }

    fn attribute(&mut self, id: usize, entries: &[Entry]) {
        let entry = &entries[id];
        if entry.narrowed.is_some()
            && entry.dismissed.is_none()
            && !self.cause_of.contains_key(&id)
            && let Some((index, link)) = self.nearest(entry, entries)
        {
            self.causes[index].attributed.push((id, link));
            self.cause_of.insert(id, index);
        }
    }

    /// The cause with the strongest link; among equals a known one, then one of a function, else the first.
    fn nearest(&self, entry: &Entry, entries: &[Entry]) -> Option<(usize, Link)> {
        let standing = self.causes.iter().filter(|cause| !entries[cause.best].is_refuted());
        let rewrites = standing.flat_map(|it| &it.key).filter(|it| !it.missing_rewrites.is_empty()).count();
        let links = self
            .causes
            .iter()
            .enumerate()
            .filter_map(|(index, cause)| Some((index, cause.link(entry, entries, rewrites)?)));
        let strength = |(index, link): (usize, Link)| {
            (link, self.causes[index].known.is_some(), self.causes[index].key.iter().any(Signature::has_function))
        };
        links.reduce(|best, next| if strength(next) > strength(best) { next } else { best })
    }
}
