//! Which candidates wait for each step.

use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};

use super::ProbableMembers;
use super::anonymous::Anonymous;
use super::entry::Entry;
use super::event::Origin;
use super::examine::Examine;
use super::grouping::{Cause, MOST_EXAMPLES, TRIES};
use super::link::Link;
use super::plan::Plan;
use super::probable_causes::Area;
use super::signature::Signature;
use super::state::Store;
use super::steps::{Occasion, Step, Uncertainty};
use crate::defects::cause::Clue;
use crate::defects::cause::operators::applications;
use crate::defects::reports::Doubt;
use msf_support::order::Order;

/// Scripts from `--known` that are narrowed for each cause before it is confirmed. A night leaves
/// thousands.
const MOST_KNOWN: usize = 16;
/// A cause with so many examined scripts seldom hides another.
const ENOUGH_MEMBERS: usize = 8;
/// Candidates are about equally unusual within one of so many grades.
const GRADES: f32 = 10.0;

pub(super) struct Pending<'a> {
    pub(super) store: &'a Store,
    pub(super) examiner: &'a dyn Examine,
    pub(super) plan: &'a Plan,
}

impl Pending<'_> {
    /// The most useful candidate that can take this step now, with that step or the narrowing
    /// that must precede it.
    pub(super) fn next_for(&self, step: Step) -> Option<(Step, usize)> {
        if let Step::Hear(hearing) = step {
            return self.store.answers.next_for(hearing).map(|position| (step, position));
        }

        let mut ids = self.waiting_for(step);
        ids.retain(|&id| self.can_begin(step, id));

        if step == Step::Confirm {
            let known = self.known_like(&ids);
            if !known.is_empty() {
                let id = known.into_iter().find(|&id| self.can_begin(Step::Narrow, id))?;
                return Some((Step::Narrow, id));
            }
        }

        let id = *ids.first()?;
        let needs_narrowing = matches!(step, Step::Reduce(_)) && !self.entry(id).is_narrowed();
        Some((if needs_narrowing { Step::Narrow } else { step }, id))
    }

    /// Whether no running step can make this one needless. So a cause takes one step at a time,
    /// and a reduction waits for that of a related script, which may attribute it.
    fn can_begin(&self, step: Step, id: usize) -> bool {
        let cause_of = |id| self.store.grouping.cause_of(id).map(|cause| cause.best);
        let is_related = |other: usize| self.entry(id).may_share_cause(self.entry(other));

        !self.store.running.iter().any(|(&other, &running)| {
            other == id
                || (cause_of(id).is_some() && cause_of(id) == cause_of(other))
                || (step.shrinks() && running.shrinks() && is_related(other))
        })
    }

    /// The candidates that wait for a step, the most useful first.
    fn waiting_for(&self, step: Step) -> Vec<usize> {
        let Pending { store, examiner, .. } = self;
        let has_reference = store.setting().conditions.has_reference();
        let mut ids = match step {
            Step::Confirm | Step::Generalise if !has_reference => Vec::new(),
            Step::Attribute => self.most_unusual(Entry::lacks_probable_cause),
            Step::Check(uncertainty) => {
                self.most_unusual(|it| self.uncertainty_of(it) == Some(uncertainty))
            }
            Step::TryEarlierBuild => {
                let known = store.grouping.causes.iter().filter(|it| it.known.is_some());
                let members = known.flat_map(|it| it.members().map(move |(id, _)| (it, id)));
                let is_due = |&(cause, id): &(&Cause, usize)| {
                    !cause.list_untried_builds(id, &store.entries).is_empty()
                };
                members.filter(is_due).map(|(_, id)| id).collect()
            }
            // `next_for` has these.
            Step::Narrow | Step::Hear(_) => Vec::new(),
            Step::Reduce(occasion) => self.to_reduce(occasion),
            Step::Confirm => store.causes().filter_map(|cause| self.to_confirm(cause)).collect(),
            Step::Repeat => {
                self.reported(|it| it.confirmation().is_some_and(|it| it.settings.runs == 1))
            }
            Step::Locate => {
                let is_final = |it: &Entry| it.is_confirmed() || !has_reference;
                // The step also makes up for a check without the user's words that was stopped.
                let is_open = |it: &Entry| it.location.is_none() || Anonymous::is_unchecked(it);
                self.reported(|it| is_final(it) && examiner.locates() && is_open(it))
            }
            Step::Generalise => {
                store.causes().filter(|it| self.needs_pattern(it)).map(|it| it.best).collect()
            }
            Step::Explain => self.reported(|it| it.is_confirmed() && examiner.can_explain_more(it)),
        };
        ids.retain(|&id| self.is_open(step, id));

        match step {
            Step::Reduce(Occasion::Unfinished | Occasion::Example | Occasion::Spare) => {}
            Step::Reduce(_) => ids.order_by_key(|&id| {
                let entry = self.entry(id);
                let simplicity = entry.signature().map(|it| (it.vagueness(), entry.tokens));
                (entry.found.is_aside(), entry.merit(), simplicity, id)
            }),
            _ => {}
        }
        ids
    }

    fn entry(&self, id: usize) -> &Entry {
        &self.store.entries[id]
    }

    /// The candidates that do not come from `--known`.
    fn own_ids(&self) -> impl Iterator<Item = usize> {
        (0..self.store.entries.len()).filter(|&id| !self.entry(id).found.is_known())
    }

    fn is_open(&self, step: Step, id: usize) -> bool {
        self.entry(id).dismissed.is_none() && !self.store.done.contains(&(step, id))
    }

    /// The reported scripts that meet a condition.
    fn reported(&self, is_wanted: impl Fn(&Entry) -> bool) -> Vec<usize> {
        self.store.causes().map(|it| it.best).filter(|&id| is_wanted(self.entry(id))).collect()
    }

    /// `None` if the candidate has no probable cause.
    fn uncertainty_of(&self, entry: &Entry) -> Option<Uncertainty> {
        let like = entry.like()?;
        let is_sure = match self.store.met_cause_of(like) {
            Some(cause) => cause.reduced.len() + cause.attributed.len() >= ENOUGH_MEMBERS,
            None => self.entry(like).dismissed.is_some(),
        };
        // A probe was built for the rewrite that is its probable cause.
        Some(if is_sure || self.is_late_probe(entry) {
            Uncertainty::Low
        } else {
            Uncertainty::High
        })
    }

    /// Between releases, most defects of probes are ranked last. So once a night has failed, all
    /// other scripts come first.
    fn is_late_probe(&self, entry: &Entry) -> bool {
        entry.found.origin == Origin::Probe
            && self.examiner.diagnoses()
            && self.store.has_sure_defect()
    }

    /// The wanted candidates that are least like the examined ones come first. Among those, it is
    /// the area in which most of them wait, and then the smallest script.
    fn most_unusual(&self, is_wanted: impl Fn(&Entry) -> bool) -> Vec<usize> {
        let is_due = |entry: &Entry| {
            is_wanted(entry)
                && entry.search.as_ref().is_none_or(|it| it.generation < self.plan.generation)
        };
        let mut ids: Vec<usize> = self.own_ids().filter(|&id| is_due(self.entry(id))).collect();

        let mut waiting = BTreeMap::<Area, usize>::new();
        for &id in &ids {
            *waiting.entry(self.entry(id).area()).or_default() += 1;
        }

        ids.sort_by_cached_key(|&id| {
            let entry = self.entry(id);
            let grade = (GRADES * entry.unusualness()) as u8;
            let in_area = waiting[&entry.area()];
            (self.is_late_probe(entry), Reverse(grade), Reverse(in_area), entry.tokens)
        });
        ids
    }

    fn to_reduce(&self, occasion: Occasion) -> Vec<usize> {
        let store = self.store;
        let is_vague = |id: usize| self.entry(id).signature().is_some_and(Signature::is_vague);
        let has_sure_defect = store.has_sure_defect();
        let is_ranked_last = |id: usize| {
            store.expected_doubt(id).is_some_and(|doubt| doubt != Doubt::Probe || has_sure_defect)
        };
        let undoubted = || self.without_reduced_script().filter(|&id| !is_ranked_last(id));

        match occasion {
            Occasion::New => undoubted().filter(|&id| !is_vague(id)).collect(),
            Occasion::Vague => undoubted().collect(),
            Occasion::RankedLast => {
                self.without_reduced_script().filter(|&id| is_ranked_last(id)).collect()
            }
            Occasion::Doubtful => {
                store.grouping.causes.iter().flat_map(|it| self.doubtful(it)).collect()
            }
            Occasion::Promising => {
                store.defects().flat_map(|it| it.better_examples(&store.entries)).collect()
            }
            Occasion::Unfinished => {
                let is_due = |cause: &&Cause| {
                    let best = self.entry(cause.best);
                    let doubt = store.doubt_of(cause).or(best.doubt());
                    let is_left_to_run = self.plan.probable == ProbableMembers::Counted
                        && store.is_of_search(cause.best);

                    best.is_partly_reduced()
                        && !is_left_to_run
                        && (self.plan.reduces_ranked_last() || doubt.is_none())
                };
                store.causes().filter(is_due).map(|it| it.best).collect()
            }
            Occasion::Retry => {
                let refuted = store.causes().filter(|it| self.entry(it.best).is_refuted());
                refuted.flat_map(Cause::unreduced_ids).chain(store.without_cause()).collect()
            }
            Occasion::Example => {
                // A reduction can change an example's symptom, so that another takes its place. And
                // scripts that were reduced as new causes can join this one.
                let open = store.defects().filter(|it| it.reduced.len() < 2 * MOST_EXAMPLES);
                let examples = open.flat_map(|it| it.further_examples(&store.entries));
                examples.filter(|&id| self.entry(id).reduced.is_none()).collect()
            }
            Occasion::Spare => {
                let mut causes: Vec<&Cause> =
                    store.grouping.causes.iter().filter(|it| it.key.is_some()).collect();
                causes.order_by_key(|cause| cause.reduced.len());
                causes.into_iter().filter_map(|cause| cause.unreduced_ids().last()).collect()
            }
        }
    }

    /// The candidates that have no cause, or one whose reduced scripts have all failed. A search's
    /// candidate is left to spare time if several like it were reduced to another cause: a merge of
    /// runs may have hundreds.
    fn without_reduced_script(&self) -> impl Iterator<Item = usize> {
        let reduced = self.store.grouping.causes.iter().flat_map(Cause::reduced_ids);
        let before_other_cause = |id: usize| {
            let found = self.entry(id).diagnosed.as_deref()?;
            (!found.has_change_of(self.entry(id).signature()?)).then_some(found)
        };
        let strayed: Vec<&Signature> = reduced.filter_map(before_other_cause).collect();
        let is_promising = move |&id: &usize| {
            let entry = self.entry(id);
            let is_alike =
                |it: &Signature| entry.signature().is_some_and(|own| it.has_change_of(own));
            entry.found.place.is_none() || strayed.iter().filter(|it| is_alike(it)).count() < TRIES
        };

        let failed = self.store.causes().filter(|cause| self.needs_reduced_script(cause));
        self.store.without_cause().filter(is_promising).chain(failed.flat_map(Cause::unreduced_ids))
    }

    /// Whether all reduced scripts of a cause failed their confirmation, and another is worth a
    /// try.
    fn needs_reduced_script(&self, cause: &Cause) -> bool {
        let has_failed = |entry: &Entry| {
            (entry.judged.is_some() || entry.dismissed.is_some()) && !entry.is_confirmed()
        };
        cause.key.is_some()
            && cause.reduced.len() < TRIES
            && cause.reduced_ids().all(|id| has_failed(self.entry(id)))
    }

    /// A missing rewrite says more than a pattern would.
    fn needs_pattern(&self, cause: &Cause) -> bool {
        cause.key.as_ref().is_none_or(|key| key.rewrites.is_empty())
            && cause.reduced_ids().all(|id| !self.entry(id).is_generalised)
    }

    /// A cause is confirmed once, and again only by a reduced script that shows it better.
    fn to_confirm(&self, cause: &Cause) -> Option<usize> {
        let best = self.entry(cause.best);
        let is_imported = best.judged.as_ref().is_some_and(|judged| judged.verdict.is_none());
        if best.is_judgement_old || is_imported {
            return Some(cause.best);
        }

        let rank =
            |entry: &Entry| (entry.merit(), entry.signature().map(|it| it.key().vagueness()));
        cause
            .reduced_ids()
            .filter(|&id| self.entry(id).judged.is_none() && self.is_open(Step::Confirm, id))
            .find(|&id| !best.is_confirmed() || rank(self.entry(id)) < rank(best))
    }

    /// The candidates that need an operator which no reduction for this cause began with. Also
    /// those that need only its missing rewrite, while the reported script needs more.
    fn doubtful(&self, cause: &Cause) -> Vec<usize> {
        let operators = |id: usize| {
            self.entry(id).narrowed.iter().flat_map(|it| &it.signature).flat_map(|it| &it.operators)
        };
        let mut seen: BTreeSet<&String> = cause.reduced_ids().flat_map(operators).collect();
        seen.extend(cause.key.iter().flat_map(|key| &key.operators));

        let wants_sufficient = cause.known.is_none()
            && cause.reduced.len() < MOST_EXAMPLES
            && !self.entry(cause.best).has_sufficient_rewrite();
        let is_doubtful = |&&(id, link): &&(usize, Link)| match link {
            _ if link.is_by(Clue::Operators) => operators(id).any(|it| !seen.contains(it)),
            _ => wants_sufficient && self.entry(id).has_sufficient_rewrite(),
        };
        cause.attributed.iter().filter(is_doubtful).map(|&(id, _)| id).collect()
    }

    /// The smallest scripts from `--known` that nobody has examined, and that share most operators
    /// with these reduced scripts.
    fn known_like(&self, reduced: &[usize]) -> Vec<usize> {
        if reduced.is_empty() {
            return Vec::new();
        }
        let signatures = reduced.iter().filter_map(|&id| self.entry(id).signature());
        let operators: BTreeSet<&String> = signatures.flat_map(|it| &it.operators).collect();

        // One function may grow on any operators.
        let grows = reduced.iter().any(|&id| self.entry(id).growing().is_some());

        let mut ranked = Vec::new();
        for (id, entry) in self.store.entries.iter().enumerate() {
            if entry.found.is_known() && entry.is_new() {
                let has = |name: &str| applications(entry.script()).any(|(_, it)| it == name);
                let shared = operators.iter().filter(|name| has(name)).count();
                ranked.extend((shared > 0 || grows).then_some((Reverse(shared), entry.tokens, id)));
            }
        }
        ranked.sort_unstable();

        let done =
            self.store.done.iter().filter(|(_, id)| self.entry(*id).found.is_known()).count();
        let allowed = (MOST_KNOWN * self.store.causes().count()).saturating_sub(done);
        ranked.into_iter().map(|(.., id)| id).take(allowed).collect()
    }
}
