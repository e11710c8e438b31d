//! Which candidates share a cause. This is a function of the stored facts: it runs no solver, and a
//! new witness can correct it.

mod guess;

use std::collections::BTreeMap;

use super::entry::Entry;
use super::signature::{Signature, listed};
use crate::defects::explain::Change;
use crate::defects::reports::{Certainty, Culprit, Joined};
use guess::{ALIKE, Pair};

/// Why a candidate belongs to a cause, from the weakest reason to the strongest.
#[derive(Clone, Copy, Debug, PartialEq, PartialOrd)]
pub(super) enum Link {
    /// Each changed function that it runs is that of a cause, and this is one of those.
    Changes,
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
    /// It runs the same changed function as a witness, and neither runs another.
    Change,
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

    /// The change that is known to be this cause.
    pub(super) fn change(&self) -> Option<&Change> {
        self.key.as_ref()?.only_change()
    }

    /// Two scripts share a cause if the same intervention cures both: a commit or a function, else
    /// a release and a rewrite, else a release and the removal of commands and operators.
    /// `rewrites` is the number of causes that are missing rewrites.
    fn link(&self, entry: &Entry, entries: &[Entry], rewrites: usize) -> Option<Link> {
        let pair = Pair { cause: self, entry, entries };
        let same_commit = |ours: &Culprit| {
            pair.witnesses().find_map(|it| ours.is_same_cause(it.culprit.as_ref()?))
        };
        if let Some(is_same) = entry.culprit.as_ref().and_then(same_commit) {
            return is_same.then_some(Link::Culprit);
        }
        if pair.witnesses().any(|witness| witness.shape == entry.shape) {
            return Some(Link::Shape);
        }
        let (Some(key), Some(signature)) = (&self.key, entry.signature()) else {
            return pair.by_pattern();
        };
        if self.change().is_some() && self.change() == signature.only_change() {
            return Some(if signature.shares_rewrite(key) { Link::Rewrite } else { Link::Change });
        }
        // Short runs are too weak a reason to report a known cause again.
        let begins_elsewhere = self.known.is_none()
            && pair
                .witnesses()
                .filter_map(Entry::signature)
                .any(|witness| witness.begins_elsewhere(signature));
        if begins_elsewhere
            || key.runs_other_changes(signature)
            || (key.is_apart_from(signature) && !key.known_limit)
        {
            None
        } else if (key.known_limit || signature.known_limit)
            && !key.regression
            && !signature.regression
        {
            (key.known_limit == signature.known_limit).then_some(Link::KnownLimit)
        } else if !signature.missing_rewrites.is_empty() {
            signature.shares_rewrite(key).then_some(Link::Rewrite)
        } else if signature.across_releases {
            // Guesses would join the many changes between two releases.
            key.is_cured_like(signature).then(|| Link::Operators(pair.stacks()))
        } else {
            pair.guess(key, signature, rewrites)
        }
    }

    /// A link in words.
    pub(super) fn joined(&self, link: Link) -> Joined {
        let operators = self.key.as_ref().map(|key| listed(&key.operators)).unwrap_or_default();
        let (certainty, because) = match link {
            Link::First => (Certainty::High, "the others are compared with it".to_owned()),
            Link::Culprit => (Certainty::High, "it has the same first bad commit".to_owned()),
            Link::Change => {
                (Certainty::High, "it runs the same changed function, and no other".to_owned())
            }
            Link::Changes => (
                Certainty::Low,
                "it runs only the changed functions of this and other causes".to_owned(),
            ),
            Link::Theory => {
                (Certainty::Low, "it fails in the same way in the same theory".to_owned())
            }
            Link::Shape => {
                (Certainty::High, "it equals a witness up to names and literals".to_owned())
            }
            Link::Rewrite => {
                let rewrites = self.key.as_ref().map(|key| listed(key.named())).unwrap_or_default();
                (Certainty::High, format!("the reference's rewrite of {rewrites} makes it quick"))
            }
            Link::KnownLimit => {
                (Certainty::Medium, "it needs a wide multiplication or division".to_owned())
            }
            Link::Pattern => (Certainty::Medium, "the learned pattern occurs in it".to_owned()),
            Link::Operators(None) => (Certainty::Low, format!("it needs {operators}")),
            Link::Operators(Some(alike)) => (
                if alike >= ALIKE { Certainty::Medium } else { Certainty::Low },
                format!("it needs {operators}; its stacks agree to {:.0} %", 100.0 * alike),
            ),
            Link::Witness => {
                (Certainty::Low, "it needs the operators of another witness".to_owned())
            }
            Link::Stacks(alike) => {
                (Certainty::Low, format!("its stacks agree to {:.0} %", 100.0 * alike))
            }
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

    /// Takes in new facts about these candidates. Only a fact about a witness or a member can
    /// change the others.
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

    /// The most exact witnesses come first and start the causes, so that a vague one cannot join
    /// two of them.
    fn of_witnesses(entries: &[Entry]) -> Self {
        let mut witnesses: Vec<usize> =
            (0..entries.len()).filter(|&id| entries[id].is_witness()).collect();
        witnesses.sort_by_key(|&id| {
            let (entry, signature) = (&entries[id], entries[id].signature());
            let runs_several =
                !entry.found.is_known && signature.is_some_and(|it| it.changes.len() > 1);
            (runs_several, signature.map(Signature::vagueness), entry.tokens, id)
        });
        let mut grouping = Grouping::default();
        for id in witnesses {
            let signature = entries[id].signature();
            let (index, link) = grouping.nearest(&entries[id], entries).unwrap_or_else(|| {
                let (key, witnesses, attributed) =
                    (signature.map(Signature::key), Vec::new(), Vec::new());
                grouping.causes.push(Cause {
                    key,
                    witnesses,
                    attributed,
                    best: id,
                    number: None,
                    known: None,
                });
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

    /// The cause with the strongest link; among equals a known one, then one of a function, else
    /// the first.
    fn nearest(&self, entry: &Entry, entries: &[Entry]) -> Option<(usize, Link)> {
        let standing = self.causes.iter().filter(|cause| !entries[cause.best].is_refuted());
        let rewrites =
            standing.flat_map(|it| &it.key).filter(|it| !it.missing_rewrites.is_empty()).count();
        let links = self
            .causes
            .iter()
            .enumerate()
            .filter_map(|(index, cause)| Some((index, cause.link(entry, entries, rewrites)?)));
        let strength = |(index, link): (usize, Link)| {
            (
                link,
                self.causes[index].known.is_some(),
                self.causes[index].key.iter().any(Signature::has_function),
            )
        };
        let strongest =
            links.reduce(|best, next| if strength(next) > strength(best) { next } else { best });
        strongest.or_else(|| Some((self.of_changes(entry.signature()?, entries)?, Link::Changes)))
    }

    /// One of the causes that the changes of a signature are, if all are. It then shows nothing
    /// further to fix.
    fn of_changes(&self, signature: &Signature, entries: &[Entry]) -> Option<usize> {
        let cause = |change| {
            self.causes
                .iter()
                .position(|it| it.change() == Some(change) && !entries[it.best].is_refuted())
        };
        signature.changes.iter().map(cause).collect::<Option<Vec<usize>>>()?.into_iter().min()
    }
}
