//! The steps from a candidate to a report, and [`advance`], which does the most useful pending one.

use std::collections::BTreeSet;

use super::event::{Dismissal, Event, Fact, Found, Stored};
use super::examine::{Error, Examine, Work};
use super::grouping::{Cause, Link};
use super::plan::Plan;
use super::signature::Signature;
use super::store::{Entry, Store};
use crate::isolate::isolated;
use crate::solver::process::Interrupt;
use crate::triage::expenses::{Expense, Purpose};

/// Narrowing pauses while so many candidates of unknown cause wait, so that a short budget still gives a defect.
const MOST_WAITING: usize = 32;
/// Witnesses of a cause that are tried for a confirmation before it is left to spare time.
const CONFIRM_TRIES: usize = 3;

/// What can be done with a candidate, the most useful first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Step {
    /// Confirms a cause by one witness.
    Confirm,
    /// Samples where the target is stuck on a defect.
    Locate,
    /// Finds the assertions and operators that a candidate needs. That attributes most candidates.
    Narrow,
    /// Reduces a candidate of no known cause.
    Reduce,
    /// Reduces a candidate whose attribution is doubtful, or that promises a better witness.
    Check,
    /// Goes on with a reduction that was stopped.
    Finish,
    /// Learns the pattern of a cause.
    Generalise,
    /// Tries variants, other versions and scaled copies of a defect.
    Explain,
    /// Extends a confirmation to three runs and ten seeds.
    Repeat,
    /// Reduces any attributed candidate.
    CheckAny,
}

impl Step {
    fn purpose(self) -> Purpose {
        match self {
            Step::Narrow => Purpose::Attribution,
            Step::Reduce | Step::Check | Step::Finish | Step::CheckAny => Purpose::Reductions,
            Step::Generalise => Purpose::Patterns,
            Step::Confirm | Step::Repeat => Purpose::Confirmation,
            Step::Locate | Step::Explain => Purpose::Explanation,
        }
    }
}

/// What a watcher is told of a step.
#[derive(Debug)]
pub(crate) struct Told<'a> {
    pub(crate) step: Step,
    pub(crate) entry: &'a Entry,
    /// `None` when the step begins. Empty if the result is not worth a line.
    pub(crate) result: Option<String>,
}

/// Does the most useful step that the plan allows, for as many candidates as there are jobs, and saves the store. Returns the
/// step; `None` if none is pending, or it was interrupted.
pub(crate) fn advance(
    store: &mut Store,
    examiner: &dyn Examine,
    plan: &Plan,
    tell: &dyn Fn(Told<'_>),
    interrupt: &Interrupt,
) -> Result<Option<Step>, Error> {
    let Some((step, mut ids)) = next(store, examiner, plan).filter(|_| !interrupt.is_set()) else { return Ok(None) };
    ids.truncate(examiner.jobs());
    ids.iter().for_each(|&id| tell(Told { step, entry: &store.entries[id], result: None }));
    let learned = if step == Step::Narrow { Vec::new() } else { store.patterns() };
    let most_seconds = plan.most_seconds / ids.len() as f64;
    let examine = |id: usize| {
        let mut work = Work::new(&learned, most_seconds, interrupt);
        let result = isolated(|| work.run(step, &store.entries[id], examiner));
        (work, result)
    };
    // Threads of their own, because each waits for runs in the examiner's pool.
    let worked: Vec<_> = std::thread::scope(|scope| {
        let others: Vec<_> = ids[1..].iter().map(|&id| scope.spawn(move || examine(id))).collect();
        let joined = others.into_iter().map(|it| it.join().unwrap_or_else(|panic| std::panic::resume_unwind(panic)));
        std::iter::once(examine(ids[0])).chain(joined).collect()
    });
    let mut failure = None;
    for (&id, (work, result)) in ids.iter().zip(worked) {
        store.append(Event::Spent(Expense { purpose: step.purpose(), spent: work.meter.spent() }));
        for script in work.parts {
            let whole = &store.entries[id].found;
            store.add(Found { script: Stored(script), part_of: whole.part_of.or(Some(id)), ..whole.clone() });
        }
        work.facts.into_iter().for_each(|fact| store.note(id, fact));
        match result {
            Ok(Ok(())) => {}
            Ok(Err(error)) => {
                failure = failure.filter(|earlier: &Error| !earlier.is_interrupt()).or(Some(error));
                continue;
            }
            Err(message) => store.note(id, Fact::Dismissed(Dismissal::Internal(message))),
        }
        store.done.insert((step, id));
        if step == Step::Finish {
            store.done.retain(|&(earlier, of)| of != id || earlier == step);
        }
    }
    store.save()?;
    for id in ids {
        let result = if store.done.contains(&(step, id)) { result_of(store, step, id) } else { String::new() };
        tell(Told { step, entry: &store.entries[id], result: Some(result) });
    }
    match failure {
        Some(error) if !error.is_interrupt() => Err(error),
        failure => Ok(failure.is_none().then_some(step)),
    }
}

/// Whether the plan allows a step that is not done.
pub(crate) fn is_pending(store: &Store, examiner: &dyn Examine, plan: &Plan) -> bool {
    next(store, examiner, plan).is_some()
}

fn next(store: &Store, examiner: &dyn Examine, plan: &Plan) -> Option<(Step, Vec<usize>)> {
    let pending = Pending { store, examiner };
    BTreeSet::from_iter(&plan.steps).into_iter().find_map(|&step| {
        let ids = Some(pending.of(step)).filter(|ids| !ids.is_empty())?;
        let known = if step == Step::Confirm { pending.known_like(&ids) } else { Vec::new() };
        if known.is_empty() {
            Some((step, ids))
        } else {
            plan.steps.contains(&Step::Narrow).then_some((Step::Narrow, known))
        }
    })
}

struct Pending<'a> {
    store: &'a Store,
    examiner: &'a dyn Examine,
}

impl Pending<'_> {
    /// The candidates that wait for a step and can take it at the same time, the most useful first.
    fn of(&self, step: Step) -> Vec<usize> {
        let Pending { store, examiner } = *self;
        let is_open = |id: &usize| store.entries[*id].dismissed.is_none() && !store.done.contains(&(step, *id));
        let ours = || (0..store.entries.len()).filter(|&id| !store.entries[id].found.is_known).filter(is_open);
        let waiting =
            || ours().filter(|&id| store.entries[id].narrowed.is_some() && store.grouping.cause_of(id).is_none());
        let unreduced =
            |cause: &Cause| -> Vec<usize> { cause.attributed.iter().map(|&(id, _)| id).filter(is_open).collect() };
        let reported = |wants: &dyn Fn(&Entry) -> bool| -> Vec<usize> {
            store.causes().map(|cause| cause.best).filter(is_open).filter(|&id| wants(&store.entries[id])).collect()
        };
        match step {
            Step::Confirm => store.causes().filter_map(|cause| self.to_confirm(cause, is_open)).collect(),
            Step::Locate => reported(&|it| it.is_confirmed() && it.location.is_none() && examiner.locates()),
            Step::Narrow => {
                let is_new = |&id: &usize| store.entries[id].narrowed.is_none() && store.entries[id].reduced.is_none();
                let open =
                    store.entries.iter().enumerate().filter(|(_, it)| it.dismissed.is_none() && !it.found.is_known);
                let unattributed =
                    open.filter(|(id, it)| it.narrowed.is_some() && store.grouping.cause_of(*id).is_none());
                let room = MOST_WAITING.saturating_sub(unattributed.count());
                let mut ids: Vec<usize> = ours().filter(is_new).collect();
                ids.sort_by_key(|&id| store.entries[id].tokens);
                ids.truncate(room);
                ids
            }
            Step::Reduce => {
                let untried = store.causes().filter(|cause| self.needs_witness(cause)).flat_map(unreduced);
                self.unrelated(waiting().chain(untried).collect())
            }
            Step::Check => {
                let causes = store.grouping.causes.iter();
                self.unrelated(causes.flat_map(|cause| self.doubtful(cause)).filter(is_open).collect())
            }
            Step::Finish => reported(&|it| it.reduced.as_ref().is_some_and(|reduced| reduced.unfinished)),
            Step::Generalise => {
                let is_new = |cause: &&Cause| cause.witnesses.iter().all(|&(id, _)| !store.entries[id].is_generalised);
                // A missing rewrite says more than a pattern would.
                let is_vague = |cause: &&Cause| cause.key.as_ref().is_none_or(|key| key.missing_rewrites.is_empty());
                store.causes().filter(is_new).filter(is_vague).map(|cause| cause.best).filter(is_open).collect()
            }
            Step::Explain => reported(&|it| it.is_confirmed() && examiner.can_explain_more(it)),
            Step::Repeat => reported(&|it| {
                it.judged.as_ref().and_then(|judged| judged.evidence()).is_some_and(|it| it.settings.runs == 1)
            }),
            Step::CheckAny => {
                let mut causes: Vec<&Cause> = store.grouping.causes.iter().filter(|it| it.key.is_some()).collect();
                causes.sort_by_key(|cause| cause.witnesses.len());
                causes.into_iter().filter_map(|cause| unreduced(cause).pop()).collect()
            }
        }
    }

    /// A cause is confirmed once, and again only by a witness that shows it more exactly.
    fn to_confirm(&self, cause: &Cause, is_open: impl Fn(&usize) -> bool) -> Option<usize> {
        let (entries, best) = (&self.store.entries, &self.store.entries[cause.best]);
        if best.is_judgement_old || best.judged.as_ref().is_some_and(|judged| judged.verdict.is_none()) {
            return Some(cause.best).filter(is_open);
        }
        let exactness = |entry: &Entry| entry.signature().map(|signature| signature.key().vagueness());
        let is_better = |&id: &usize| !best.is_confirmed() || exactness(&entries[id]) < exactness(best);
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
        let has_failed = |entry: &Entry| entry.judged.is_some() && !entry.is_confirmed();
        cause.key.is_some()
            && cause.witnesses.len() < CONFIRM_TRIES
            && cause.witnesses.iter().all(|&(id, _)| has_failed(&self.store.entries[id]))
    }

    /// The candidates that need an operator beside the cause's which no reduction for this cause began with, and those that
    /// need nothing but its missing rewrite while the reported witness needs more.
    fn doubtful(&self, cause: &Cause) -> Vec<usize> {
        let entries = &self.store.entries;
        let operators =
            |id: usize| entries[id].narrowed.iter().flat_map(|it| &it.signature).flat_map(|it| &it.operators);
        let mut seen: BTreeSet<&String> = cause.witnesses.iter().flat_map(|&(id, _)| operators(id)).collect();
        seen.extend(cause.key.iter().flat_map(|key| &key.operators));
        let lacks_sufficient =
            cause.known.is_none() && cause.witnesses.len() < CONFIRM_TRIES + 2 && !entries[cause.best].is_sufficient();
        let is_doubtful = |&&(id, link): &&(usize, Link)| match link {
            Link::Operators(_) => operators(id).any(|it| !seen.contains(it)),
            _ => lacks_sufficient && entries[id].is_sufficient(),
        };
        cause.attributed.iter().filter(is_doubtful).map(|&(id, _)| id).collect()
    }

    /// The most exact and smallest of these that share no operator: the reduction of one may attribute the others.
    fn unrelated(&self, mut ids: Vec<usize>) -> Vec<usize> {
        let entries = &self.store.entries;
        ids.sort_by_key(|&id| (entries[id].signature().map(|it| (it.vagueness(), entries[id].tokens)), id));
        let mut taken = BTreeSet::new();
        ids.retain(|&id| entries[id].signature().iter().flat_map(|it| &it.operators).all(|name| taken.insert(name)));
        ids
    }

    /// The scripts from `--known` that nobody has examined, and that may share a cause with one of these witnesses.
    fn known_like(&self, witnesses: &[usize]) -> Vec<usize> {
        let entries = &self.store.entries;
        let is_like = |entry: &Entry| {
            let theirs = Signature::of(entry.script()).operators;
            let mut ours = witnesses.iter().filter_map(|&id| entries[id].signature());
            ours.any(|ours| !ours.operators.is_disjoint(&theirs) || ours.avoided().is_empty())
        };
        let is_new =
            |it: &Entry| it.found.is_known && it.narrowed.is_none() && it.reduced.is_none() && it.dismissed.is_none();
        (0..entries.len()).filter(|&id| is_new(&entries[id]) && is_like(&entries[id])).collect()
    }
}

fn result_of(store: &Store, step: Step, id: usize) -> String {
    let entry = &store.entries[id];
    let Some(cause) = store.grouping.cause_of(id).filter(|cause| cause.known.is_none()) else { return String::new() };
    let key = cause.key.as_ref().map(|key| format!(": {key}")).unwrap_or_default();
    match (step, entry.judged.as_ref().and_then(|judged| judged.refusal()), &entry.pattern) {
        (Step::Confirm | Step::Repeat, Some(refusal), _) => format!("not confirmed: {}", refusal.reason),
        (Step::Confirm, ..) => cause.number.map(|it| format!("confirmed as defect {it:03}{key}")).unwrap_or_default(),
        (Step::Generalise, _, Some((trial, pattern))) => {
            format!("slow on {} of {} fresh scripts: {pattern}", trial.slow, trial.tried)
        }
        _ if step.purpose() == Purpose::Reductions => {
            let (before, after) = (entry.found.text.len(), store.setting().text(entry.script()).len());
            let which = if cause.witnesses.len() == 1 { "a new cause" } else { "an earlier cause" };
            format!("{before} -> {after} bytes, {which}{key}")
        }
        _ => String::new(),
    }
}
