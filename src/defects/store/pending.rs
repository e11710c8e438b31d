//! Which candidates wait for each step.

use std::cmp::Reverse;
use std::collections::BTreeSet;

use super::entry::Entry;
use super::examine::Examine;
use super::grouping::{Cause, Link};
use super::operators::applications;
use super::signature::Signature;
use super::state::Store;
use super::steps::Step;

/// Scripts from `--known` that are narrowed for each cause before it is confirmed. A night leaves
/// thousands.
const MOST_KNOWN: usize = 16;
/// Witnesses of a cause that are tried for a confirmation before it is left to spare time.
const CONFIRM_TRIES: usize = 3;

pub(super) struct Pending<'a> {
    pub(super) store: &'a Store,
    pub(super) examiner: &'a dyn Examine,
    /// Only candidates before this generation are examined.
    pub(super) generation: u32,
    /// Only candidates that resemble at most so many causes are reduced.
    pub(super) most_alike: usize,
}

impl Pending<'_> {
    /// The candidates that wait for a step and can take it at the same time, the most useful first.
    pub(super) fn of(&self, step: Step) -> Vec<usize> {
        let Pending { store, examiner, generation, .. } = *self;
        let is_open = |id: &usize| {
            store.entries[*id].dismissed.is_none() && !store.done.contains(&(step, *id))
        };
        let ours = || {
            (0..store.entries.len()).filter(|&id| !store.entries[id].found.is_known).filter(is_open)
        };
        let waiting = || {
            ours().filter(|&id| {
                store.entries[id].narrowed.is_some() && store.grouping.cause_of(id).is_none()
            })
        };
        let unreduced = |cause: &Cause| -> Vec<usize> {
            cause.attributed.iter().map(|&(id, _)| id).filter(is_open).collect()
        };
        let reported = |wants: &dyn Fn(&Entry) -> bool| -> Vec<usize> {
            store
                .causes()
                .map(|cause| cause.best)
                .filter(is_open)
                .filter(|&id| wants(&store.entries[id]))
                .collect()
        };
        match step {
            Step::Confirm => {
                store.causes().filter_map(|cause| self.to_confirm(cause, is_open)).collect()
            }
            Step::Locate => {
                reported(&|it| it.is_confirmed() && it.location.is_none() && examiner.locates())
            }
            Step::Narrow => {
                let mut ids: Vec<usize> = (0..store.entries.len())
                    .filter(|&id| store.entries[id].is_new() && !store.entries[id].found.is_known)
                    .filter(|&id| {
                        store.entries[id]
                            .search
                            .as_ref()
                            .is_none_or(|it| it.generation < generation)
                    })
                    .collect();
                ids.sort_by_key(|&id| store.entries[id].tokens);
                ids
            }
            Step::Reduce | Step::ReduceVague => {
                let untried =
                    store.causes().filter(|cause| self.needs_witness(cause)).flat_map(unreduced);
                let is_due = |&id: &usize| {
                    step == Step::ReduceVague
                        || !store.entries[id].signature().is_some_and(Signature::is_vague)
                };
                self.unrelated(waiting().chain(untried).filter(is_due).collect())
            }
            Step::Check => {
                let causes = store.grouping.causes.iter();
                self.unrelated(
                    causes.flat_map(|cause| self.doubtful(cause)).filter(is_open).collect(),
                )
            }
            Step::Finish => {
                reported(&|it| it.reduced.as_ref().is_some_and(|reduced| reduced.unfinished))
            }
            Step::FinishSmall => {
                reported(&|it| it.reduced.as_ref().is_some_and(|reduced| reduced.ended_early))
            }
            Step::Generalise => {
                let is_new = |cause: &&Cause| {
                    cause.witnesses.iter().all(|&(id, _)| !store.entries[id].is_generalised)
                };
                // A missing rewrite says more than a pattern would.
                let is_vague = |cause: &&Cause| {
                    cause.key.as_ref().is_none_or(|key| key.missing_rewrites.is_empty())
                };
                store
                    .causes()
                    .filter(is_new)
                    .filter(is_vague)
                    .map(|cause| cause.best)
                    .filter(is_open)
                    .collect()
            }
            Step::Explain => reported(&|it| it.is_confirmed() && examiner.can_explain_more(it)),
            Step::Retry => self.unrelated(
                store
                    .causes()
                    .filter(|it| store.entries[it.best].is_refuted())
                    .flat_map(unreduced)
                    .collect(),
            ),
            Step::Repeat => reported(&|it| {
                it.judged
                    .as_ref()
                    .and_then(|judged| judged.evidence())
                    .is_some_and(|it| it.settings.runs == 1)
            }),
            Step::CheckAny => {
                let mut causes: Vec<&Cause> =
                    store.grouping.causes.iter().filter(|it| it.key.is_some()).collect();
                causes.sort_by_key(|cause| cause.witnesses.len());
                causes.into_iter().filter_map(|cause| unreduced(cause).pop()).collect()
            }
        }
    }

    /// A cause is confirmed once, and again only by a witness that shows it more exactly.
    fn to_confirm(&self, cause: &Cause, is_open: impl Fn(&usize) -> bool) -> Option<usize> {
        let (entries, best) = (&self.store.entries, &self.store.entries[cause.best]);
        if best.is_judgement_old
            || best.judged.as_ref().is_some_and(|judged| judged.verdict.is_none())
        {
            return Some(cause.best).filter(is_open);
        }
        let exactness =
            |entry: &Entry| entry.signature().map(|signature| signature.key().vagueness());
        let is_better =
            |&id: &usize| !best.is_confirmed() || exactness(&entries[id]) < exactness(best);
        cause
            .witnesses
            .iter()
            .map(|&(id, _)| id)
            .filter(|&id| entries[id].judged.is_none())
            .filter(is_open)
            .find(is_better)
    }

    /// Whether all witnesses of a cause failed their confirmation, and another is worth a try.
    fn needs_witness(&self, cause: &Cause) -> bool {
        let has_failed = |entry: &Entry| {
            (entry.judged.is_some() || entry.dismissed.is_some()) && !entry.is_confirmed()
        };
        cause.key.is_some()
            && cause.witnesses.len() < CONFIRM_TRIES
            && cause.witnesses.iter().all(|&(id, _)| has_failed(&self.store.entries[id]))
    }

    /// The candidates that need an operator beside the cause's which no reduction for this cause
    /// began with, and those that need nothing but its missing rewrite while the reported witness
    /// needs more.
    fn doubtful(&self, cause: &Cause) -> Vec<usize> {
        let entries = &self.store.entries;
        let operators = |id: usize| {
            entries[id].narrowed.iter().flat_map(|it| &it.signature).flat_map(|it| &it.operators)
        };
        let mut seen: BTreeSet<&String> =
            cause.witnesses.iter().flat_map(|&(id, _)| operators(id)).collect();
        seen.extend(cause.key.iter().flat_map(|key| &key.operators));
        let lacks_sufficient = cause.known.is_none()
            && cause.witnesses.len() < CONFIRM_TRIES + 2
            && !entries[cause.best].is_sufficient();
        let is_doubtful = |&&(id, link): &&(usize, Link)| match link {
            Link::Operators(_) => operators(id).any(|it| !seen.contains(it)),
            _ => lacks_sufficient && entries[id].is_sufficient(),
        };
        cause.attributed.iter().filter(is_doubtful).map(|&(id, _)| id).collect()
    }

    /// Those among these that share no operator: the reduction of one may attribute the others. The
    /// first ones resemble the fewest causes, and then are the most exact and smallest. One change
    /// often shows in many forms, and would take all the time.
    fn unrelated(&self, ids: Vec<usize>) -> Vec<usize> {
        let entries = &self.store.entries;
        let exactness =
            |id: usize| entries[id].signature().map(|it| (it.vagueness(), entries[id].tokens));
        let rank = |id: usize| (self.store.causes_like(id), exactness(id), id);
        let mut ranked: Vec<_> =
            ids.into_iter().map(rank).filter(|(alike, ..)| *alike <= self.most_alike).collect();
        ranked.sort_unstable();
        let mut ids: Vec<usize> = ranked.into_iter().map(|(.., id)| id).collect();
        let mut taken = BTreeSet::new();
        ids.retain(|&id| {
            entries[id]
                .signature()
                .iter()
                .flat_map(|it| &it.operators)
                .all(|name| taken.insert(name))
        });
        ids
    }

    /// The smallest scripts from `--known` that nobody has examined, and that share most operators
    /// with these witnesses.
    pub(super) fn known_like(&self, witnesses: &[usize]) -> Vec<usize> {
        let entries = &self.store.entries;
        let ours: BTreeSet<&String> = witnesses
            .iter()
            .filter_map(|&id| entries[id].signature())
            .flat_map(|it| &it.operators)
            .collect();
        let shared = |entry: &Entry| {
            ours.iter()
                .filter(|ours| applications(entry.script()).any(|(_, it)| it == **ours))
                .count()
        };
        let new = entries.iter().enumerate().filter(|(_, it)| it.found.is_known && it.is_new());
        let mut like: Vec<_> = new
            .map(|(id, it)| (Reverse(shared(it)), it.tokens, id))
            .filter(|it| it.0.0 > 0)
            .collect();
        like.sort_unstable();
        let done = self.store.done.iter().filter(|(_, id)| entries[*id].found.is_known).count();
        like.into_iter()
            .map(|(.., id)| id)
            .take((MOST_KNOWN * self.store.causes().count()).saturating_sub(done))
            .collect()
    }
}
