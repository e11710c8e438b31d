//! Sorts the candidates into causes by their [clues](super::clues). The result is a function of the
//! stored facts, so a new reduced script can correct it.

use std::collections::{BTreeMap, BTreeSet};

use super::entry::{Entry, Rank};
use super::link::Link;
use super::membership::Pair;
use super::signature::Signature;
use crate::defects::cause::Clue;
use msf_support::order::Order;

/// The scripts that a defect's report shows. No more are reduced to get a better report.
pub(super) const MOST_EXAMPLES: usize = 5;
/// So many scripts are reduced for one confirmation or rank. A reduction can lose what a script has
/// promised.
pub(super) const TRIES: usize = 3;
/// A candidate is compared with so many reduced scripts of a cause, beside the known and the
/// bisected ones. A merge of runs has thousands.
const MOST_COMPARED: usize = 24;

/// One cause and its candidates.
#[derive(Clone, Debug)]
pub(crate) struct Cause {
    /// The signature of its most exact reduced script.
    pub(crate) key: Option<Signature>,
    /// The reduced candidates, the most exact first.
    pub(super) reduced: Vec<(usize, Link)>,
    /// The reduced scripts that a candidate is compared with.
    compared: Vec<usize>,
    /// The candidates that were not reduced.
    pub(super) attributed: Vec<(usize, Link)>,
    /// The script that is reported: a confirmed one, else one that is not refuted.
    pub(crate) best: usize,
    /// The lowest number of its reduced scripts.
    pub(crate) number: Option<u32>,
    /// A candidate from `--known` that has this cause.
    pub(super) known: Option<usize>,
}

impl Cause {
    fn starting_with(id: usize, entry: &Entry) -> Self {
        Cause {
            key: entry.signature().map(Signature::key),
            reduced: Vec::new(),
            compared: Vec::new(),
            attributed: Vec::new(),
            best: id,
            number: None,
            known: None,
        }
    }

    pub(super) fn members(&self) -> impl Iterator<Item = (usize, Link)> {
        self.reduced.iter().chain(&self.attributed).copied()
    }

    pub(super) fn reduced_ids(&self) -> impl Iterator<Item = usize> {
        self.reduced.iter().map(|&(id, _)| id)
    }

    pub(super) fn unreduced_ids(&self) -> impl Iterator<Item = usize> {
        self.attributed.iter().map(|&(id, _)| id)
    }

    /// The builds in which a known cause was judged, and on which this member was not tried yet.
    pub(super) fn list_untried_builds(&self, id: usize, entries: &[Entry]) -> BTreeSet<String> {
        let member = &entries[id];
        let builds = self.compared.iter().filter_map(|&it| entries[it].found.judged_in.as_ref());
        let untried =
            builds.filter(|it| !member.found.is_known() && !member.tried.contains_key(*it));
        untried.cloned().collect()
    }

    /// The unreduced scripts that may be regressions, although the reported one is ranked last.
    pub(super) fn hidden_regressions(&self, entries: &[Entry]) -> Vec<usize> {
        if entries[self.best].doubt().is_none() {
            return Vec::new();
        }
        self.unreduced_ids().filter(|&id| entries[id].promises_regression()).collect()
    }

    /// The unreduced scripts that would rank the defect higher, such as a regression behind a
    /// script with a doubt, or a timeout where the reported one gives up.
    pub(super) fn better_examples(&self, entries: &[Entry]) -> Vec<usize> {
        let reported = &entries[self.best];
        let reported_rank = reported.merit().map(|it| it.rank);
        let tried: Vec<Rank> = self
            .reduced_ids()
            .filter_map(|id| Rank::of(entries[id].diagnosed.as_deref()?))
            .collect();

        let is_better = |entry: &Entry| {
            let Some(rank) = entry.merit().map(|it| it.rank) else { return false };
            entry.promises_regression()
                && (reported.doubt().is_some() || Some(rank) < reported_rank)
                && tried.iter().filter(|&&it| it <= rank).count() < TRIES
        };
        self.unreduced_ids().filter(|&id| is_better(&entries[id])).collect()
    }

    /// The signature by which the cause is described. Diagnosed scripts need not share operators,
    /// so the reported one speaks for them.
    pub(crate) fn reported_key(&self, entries: &[Entry]) -> Option<Signature> {
        let diagnosed = entries[self.best].signature().filter(|it| it.diagnosis.is_some());
        diagnosed.map(Signature::key).or_else(|| self.key.clone())
    }

    /// The examples after the reported one: the best script of each further symptom.
    pub(super) fn further_examples(&self, entries: &[Entry]) -> Vec<usize> {
        let symptom = |id: usize| Some((entries[id].symptom(), &entries[id].diagnosis()?.place));

        let mut ids: Vec<usize> = self.members().map(|(id, _)| id).collect();
        ids.order_by_key(|&id| (entries[id].merit(), id));

        // An example carries no caveat, so it must have none that the defect lacks.
        ids.retain(|&id| entries[id].doubt() <= entries[self.best].doubt());

        let mut shown = BTreeSet::from([None, symptom(self.best)]);
        ids.retain(|&id| !entries[id].is_refuted() && shown.insert(symptom(id)));
        ids.truncate(MOST_EXAMPLES - 1);
        ids
    }

    fn add_reduced(&mut self, id: usize, link: Link, entries: &[Entry]) {
        let entry = &entries[id];
        // Two scripts with the same stacks need only the operators that they share.
        if link.is_by(Clue::SharedCode)
            && let (Some(key), Some(signature)) = (&mut self.key, entry.signature())
            && !key.operators.is_disjoint(&signature.operators)
        {
            key.operators.retain(|operator| signature.operators.contains(operator));
        }

        let rank = |entry: &Entry| {
            (!entry.is_confirmed(), entry.is_refuted(), entry.found.is_aside(), entry.merit())
        };
        if rank(entry) < rank(&entries[self.best]) {
            self.best = id;
        }
        if entry.found.is_known() {
            self.known.get_or_insert(id);
        }
        if self.compared.len() < MOST_COMPARED || entry.found.is_known() || entry.culprit.is_some()
        {
            self.compared.push(id);
        }
        self.number = self.number.into_iter().chain(entry.number).min();
        self.reduced.push((id, link));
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

    /// Each cause with the unexamined candidates that probably have it.
    pub(super) fn with_probable(&self, entries: &[Entry]) -> Vec<(&Cause, Vec<usize>)> {
        let mut causes: Vec<_> = self.causes.iter().map(|cause| (cause, Vec::new())).collect();
        for (id, entry) in entries.iter().enumerate() {
            if let Some(&position) = entry.like().and_then(|like| self.cause_of.get(&like)) {
                causes[position].1.push(id);
            }
        }
        causes
    }

    /// Takes in new facts about these candidates. Only a fact about a reduced script or a member
    /// can change the others.
    pub(super) fn update(&mut self, entries: &[Entry], changed: &[usize]) {
        let affects_others =
            |id: &usize| entries[*id].counts_as_reduced() || self.cause_of.contains_key(id);
        if changed.iter().any(affects_others) {
            *self = Grouping::of_reduced(entries);
            (0..entries.len()).for_each(|id| self.attribute(id, entries));
        } else {
            for &id in changed {
                self.attribute(id, entries);
            }
        }
    }

    /// The most exact reduced scripts come first and start the causes, so that a vague one cannot
    /// join two of them.
    fn of_reduced(entries: &[Entry]) -> Self {
        let mut reduced: Vec<usize> =
            (0..entries.len()).filter(|&id| entries[id].counts_as_reduced()).collect();
        reduced.order_by_key(|&id| {
            let entry = &entries[id];
            let signature = entry.signature();
            let runs_several_changes =
                !entry.found.is_known() && signature.is_some_and(|it| it.changes.len() > 1);
            // A known script that joined a diagnosed cause would hide all of that cause's scripts.
            let is_newly_diagnosed = !entry.found.is_known() && entry.diagnosis().is_some();
            let vagueness = signature.map(Signature::vagueness);
            (is_newly_diagnosed, runs_several_changes, vagueness, entry.tokens, id)
        });

        Grouping::of_sorted(reduced, entries)
    }

    /// Groups candidates that have evidence but no cause, as if they were reduced.
    pub(super) fn of_unreduced(mut ids: Vec<usize>, entries: &[Entry]) -> Self {
        ids.order_by_key(|&id| {
            let entry = &entries[id];
            (entry.signature().map(Signature::vagueness), entry.tokens, id)
        });
        Grouping::of_sorted(ids, entries)
    }

    fn of_sorted(reduced: Vec<usize>, entries: &[Entry]) -> Self {
        let mut grouping = Grouping::default();
        for id in reduced {
            let (index, link) = grouping.nearest(&entries[id], entries).unwrap_or_else(|| {
                grouping.causes.push(Cause::starting_with(id, &entries[id]));
                (grouping.causes.len() - 1, Link::First)
            });
            grouping.causes[index].add_reduced(id, link, entries);
            grouping.cause_of.insert(id, index);
        }
        grouping
    }

    fn attribute(&mut self, id: usize, entries: &[Entry]) {
        let entry = &entries[id];
        if entry.has_evidence()
            && entry.dismissed.is_none()
            && !self.cause_of.contains_key(&id)
            && let Some((index, link)) = self.nearest(entry, entries)
        {
            self.causes[index].attributed.push((id, link));
            self.cause_of.insert(id, index);
        }
    }

    /// The cause with the strongest link. Among equals it is a known one, then one of a function,
    /// else the first.
    fn nearest(&self, candidate: &Entry, entries: &[Entry]) -> Option<(usize, Link)> {
        let standing = self.causes.iter().filter(|cause| !entries[cause.best].is_refuted());
        let rewrite_causes =
            standing.flat_map(|it| &it.key).filter(|it| !it.rewrites.is_empty()).count();
        let links = self.causes.iter().enumerate().filter_map(|(index, cause)| {
            let reduced = cause.compared.iter().map(|&id| &entries[id]).collect();
            let pair = Pair { key: cause.key.as_ref(), reduced, candidate, rewrite_causes };
            Some((index, pair.link()?))
        });

        let strength = |(index, link): (usize, Link)| {
            let cause = &self.causes[index];
            (link.strength(), cause.known.is_some(), cause.key.iter().any(Signature::has_function))
        };
        let strongest =
            links.reduce(|best, next| if strength(next) > strength(best) { next } else { best });
        strongest.or_else(|| Some((self.cause_of_changes(candidate, entries)?, Link::Changes)))
    }

    /// If each changed function that a script runs is a cause already, the script shows nothing
    /// further to fix. It then goes to the first of those causes.
    fn cause_of_changes(&self, candidate: &Entry, entries: &[Entry]) -> Option<usize> {
        let cause_of = |change| {
            self.causes.iter().position(|cause| {
                cause.key.as_ref().and_then(Signature::only_change) == Some(change)
                    && !entries[cause.best].is_refuted()
                    && cause.known.is_none_or(|it| candidate.may_be_as_old_as(&entries[it]))
            })
        };
        candidate
            .signature()?
            .changes
            .iter()
            .map(cause_of)
            .collect::<Option<Vec<usize>>>()?
            .into_iter()
            .min()
    }
}
