//! Gives each candidate of a search a probable cause: the examined candidates that are stuck in
//! its component vote, and the most alike ones count most. No solver runs for that.
//!
//! A vote weighs 1 / (distance + 0.1)², where the distance compares operators and stacks. For
//! example, a candidate has three voters, and the operators that both of their causes need:
//!
//! ```text
//! cause  distances of its voters  votes
//! A      0.1                      25
//! B      0.4 and 0.4              4 + 4
//! ```
//!
//! Its probable cause is A. Without the operators that A needs, it would be B.

use std::collections::{BTreeMap, BTreeSet};

use super::entry::{Ballot, Entry};
use super::event::{Dismissal, Origin};
use super::grouping::{Cause, Grouping};
use super::signature::Signature;
use crate::defects::cause::operators::{is_predicate, is_specific};
use crate::defects::explain::Component;
use crate::defects::hunt::unchecked::QUORUM;
use crate::defects::oracle::theory::Theory;
use msf_support::order::Order;

/// The probable members of a defect that its sample has.
pub(super) const MOST_PROBABLE: usize = 50;
/// The examined candidates that vote on a candidate.
const VOTERS: usize = 8;
/// A dismissed script needs no operators that could be compared, so it counts only this near.
const NEAR: f32 = 0.7;
/// Keeps the vote of an equal script finite.
const LEAST_DISTANCE: f32 = 0.1;
/// Rare blocks add at most this to how unusual a candidate is, and half of it for so many blocks.
const RARITY: f32 = 0.2;
const HALF_RARE_BLOCKS: f32 = 20.0;

/// Only the candidates of one area are compared.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Area {
    Component {
        component: Component,
        gives_up: bool,
    },
    /// The run has shown no component.
    Theory {
        theory: Theory,
        gives_up: bool,
    },
    /// A probe is stuck in its costly context, whatever rewrite is lost.
    Probes,
}

/// The examined candidates of each area.
#[derive(Clone, Debug, Default)]
pub(super) struct ProbableCauses {
    examined: BTreeMap<Area, BTreeSet<usize>>,
    /// The entries before this position have been compared with them.
    compared: usize,
}

impl ProbableCauses {
    /// An entry was inserted at this position.
    pub(super) fn note_insertion(&mut self, id: usize) {
        self.compared = self.compared.min(id);
    }

    /// Takes in the new entries, and new facts about the `changed` ones.
    pub(super) fn update(&mut self, entries: &mut [Entry], changed: &[usize], grouping: &Grouping) {
        let mut added = BTreeMap::<Area, BTreeSet<usize>>::new();
        for &id in changed.iter().filter(|&&id| entries[id].may_vote()) {
            let area = entries[id].area();
            if self.examined.entry(area.clone()).or_default().insert(id) {
                added.entry(area).or_default().insert(id);
            }
        }

        let first = if changed.is_empty() { self.compared } else { 0 };
        for id in first..entries.len() {
            let entry = &entries[id];
            let ballot = if entry.is_new() && !entry.found.is_known() {
                let examined = if entry.ballot.voters.is_some() { &added } else { &self.examined };
                let voters = find_voters(entry, examined.get(&entry.area()), entries);
                Ballot { like: vote(entry, &voters, entries, grouping), voters: Some(voters) }
            } else {
                Ballot::default()
            };
            entries[id].ballot = ballot;
        }
        self.compared = entries.len();
    }
}

impl Entry {
    /// The examined candidate whose result it probably shares, if it is not examined itself.
    pub(super) fn like(&self) -> Option<usize> {
        self.ballot.like
    }

    /// Whether it is neither examined nor like a candidate that is.
    pub(super) fn lacks_probable_cause(&self) -> bool {
        self.is_new() && self.like().is_none() && !self.found.is_known()
    }

    /// How little the examined candidates say of it, from 0 to about 1.
    pub(super) fn unusualness(&self) -> f32 {
        let nearest = self.ballot.voters.iter().flatten().next();
        let blocks = self.found.place.as_ref().map_or(0, |it| it.rare_blocks) as f32;

        nearest.map_or(1.0, |&(distance, _)| distance)
            + RARITY * blocks / (blocks + HALF_RARE_BLOCKS)
    }

    pub(super) fn area(&self) -> Area {
        let place = self.found.place.as_ref();
        let gives_up = place.is_some_and(|it| it.gives_up);

        match place.and_then(|it| it.component.clone()) {
            _ if self.found.origin == Origin::Probe => Area::Probes,
            Some(component) => Area::Component { component, gives_up },
            None => Area::Theory { theory: self.outline.theory, gives_up },
        }
    }

    /// How much two scripts differ in their operators and their stacks, from 0 to 1.
    fn distance_to(&self, other: &Entry) -> f32 {
        let of_operators = self.outline.features.distance_to(&other.outline.features);

        match (&self.found.place, &other.found.place) {
            (Some(ours), Some(theirs)) if !(ours.stacks.is_empty() && theirs.stacks.is_empty()) => {
                f32::midpoint(of_operators, ours.stacks.distance_to(&theirs.stacks))
            }
            _ => of_operators,
        }
    }

    fn may_vote(&self) -> bool {
        !self.is_new()
            && self.found.is_counted()
            && self.found.origin != Origin::Template
            && !matches!(self.dismissed, Some(Dismissal::SameAs(_)))
    }

    /// Whether the target answers it, or its runs failed. It then says nothing of a slow script.
    fn is_not_slow(&self) -> bool {
        use Dismissal::{Answered, Internal, Unfit};
        matches!(self.dismissed, Some(Answered | Unfit(_) | Internal(_)))
    }
}

/// The nearest of an entry's voters so far and of these further ones.
fn find_voters(
    entry: &Entry,
    further: Option<&BTreeSet<usize>>,
    entries: &[Entry],
) -> Vec<(f32, usize)> {
    let mut voters = entry.ballot.voters.clone().unwrap_or_default();
    for &id in further.into_iter().flatten() {
        let voter = (entry.distance_to(&entries[id]), id);
        let rank = voters.partition_point(|&nearer| nearer < voter);
        if rank < VOTERS {
            voters.truncate(VOTERS - 1);
            voters.insert(rank, voter);
        }
    }
    voters
}

/// What became of an examined candidate.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Outcome {
    /// The reported script of its cause, or itself while it waits for a reduction.
    Cause(usize),
    Dismissed,
}

/// The nearest voter with the outcome that wins. A user's script gets none: it is always examined.
fn vote(
    entry: &Entry,
    voters: &[(f32, usize)],
    entries: &[Entry],
    grouping: &Grouping,
) -> Option<usize> {
    entry.found.place.as_ref().filter(|_| entry.found.origin != Origin::Seed)?;

    // All probes of one context are alike, whatever rewrite they aim at.
    let is_near = |distance| distance <= NEAR && entry.found.origin != Origin::Probe;

    // The outcome, its votes, and its nearest voter.
    let mut tally: Vec<(Outcome, f32, usize)> = Vec::new();
    for &(distance, id) in voters.iter().filter(|&&(_, id)| !entries[id].is_not_slow()) {
        let voter = &entries[id];
        let cause = grouping.cause_of(id);
        let outcome = match voter.dismissed {
            Some(_) if is_near(distance) => Outcome::Dismissed,
            None if fits(entry, voter, cause) => Outcome::Cause(cause.map_or(id, |it| it.best)),
            _ => continue,
        };

        let weight = (distance + LEAST_DISTANCE).powi(-2);
        match tally.iter_mut().find(|(known, ..)| *known == outcome) {
            Some((_, votes, _)) => *votes += weight,
            None => tally.push((outcome, weight, id)),
        }
    }

    // As in the grouping, a cause's predicate may only hold the function that is at fault.
    let key_of = |id| grouping.cause_of(id)?.key.as_ref().filter(|it| it.diagnosis.is_none());
    let mut operators =
        tally.iter().filter_map(|&(.., id)| key_of(id)).flat_map(|it| &it.operators);
    if operators.any(|name| is_specific(name) && !is_predicate(name)) {
        tally.retain(|&(.., id)| key_of(id).is_none_or(Signature::has_function));
    }

    let Some((.., winner)) = tally.into_iter().max_by(|one, other| one.1.total_cmp(&other.1))
    else {
        let nearest = voters.get(..QUORUM)?;
        let are_quick = nearest.iter().all(|&(_, id)| entries[id].is_not_slow());
        return (are_quick && is_near(nearest[0].0)).then_some(nearest[0].1);
    };

    let is_doubtful = |id: usize| {
        let reported = &entries[grouping.cause_of(id).map_or(id, |it| it.best)];
        entries[id].dismissed.is_some() || reported.is_refuted() || reported.doubt().is_some()
    };
    let has_quorum = || voters.iter().filter(|&&(_, id)| is_doubtful(id)).count() >= QUORUM;
    (!is_doubtful(winner) || has_quorum()).then_some(winner)
}

/// Whether a candidate may have the cause of a voter.
fn fits(entry: &Entry, voter: &Entry, cause: Option<&Cause>) -> bool {
    let Some(signature) = voter.signature() else { return false };
    let key = cause.and_then(|it| it.key.as_ref());

    // Only the operator of a rewrite tells probes apart, and many functions rewrite one such as `=`.
    if entry.found.origin == Origin::Probe {
        let key = signature.key();
        return !key.rewrites.is_empty()
            && key.operators.iter().all(|name| is_specific(name))
            && entry.outline.has_all_of(&key);
    }

    // A known cause must hide no further fault in its component.
    if cause.is_some_and(|it| it.known.is_some()) {
        let explains =
            |key: &Signature| !key.operators.is_empty() && entry.outline.is_explained_by(key);
        return key.is_some_and(explains) || explains(signature);
    }

    signature.covers_component()
        || key.is_some_and(|key| entry.outline.has_all_of(key))
        || entry.outline.has_all_of(signature)
}

/// Up to so many of these entries, each as unlike the earlier ones as can be. The smallest script
/// comes first.
pub(super) fn choose_varied(ids: &[usize], count: usize, entries: &[Entry]) -> Vec<usize> {
    let mut left: Vec<(usize, f32)> = ids.iter().map(|&id| (id, f32::INFINITY)).collect();
    left.order_by_key(|&(id, _)| std::cmp::Reverse((entries[id].tokens, id)));

    let mut chosen = Vec::new();
    while chosen.len() < count
        && let Some(farthest) = (0..left.len()).max_by(|&a, &b| left[a].1.total_cmp(&left[b].1))
    {
        let (id, _) = left.remove(farthest);
        for (other, distance) in &mut left {
            *distance = distance.min(entries[id].distance_to(&entries[*other]));
        }
        chosen.push(id);
    }
    chosen
}
