//! The steps from a candidate to a report, and [`advance`], which does the most useful pending one.

use super::entry::Entry;
use super::event::{Dismissal, Event, Fact, Found, Stored};
use super::examine::{Error, Examine, Work};
use super::pending::Pending;
use super::plan::Plan;
use super::state::Store;
use crate::defects::reports::expenses::{Expense, Purpose};
use crate::solvers::solver::process::Interrupt;
use crate::support::isolate::isolated;

/// What can be done with a candidate, the most useful first.
/// The [`Plan`] allows only some steps, and `next` postpones narrowing that has taken long.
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
    /// The same for a vague one. A search soon finds a simpler script of most such causes.
    ReduceVague,
    /// Reduces a candidate whose attribution is doubtful, or that promises a better witness.
    Check,
    /// Goes on with a reduction that was stopped.
    Finish,
    /// Learns the pattern of a cause.
    Generalise,
    /// Tries variants, other versions and scaled copies of a defect.
    Explain,
    /// Reduces a further candidate of a cause whose witnesses are all refuted.
    Retry,
    /// Goes on with a reduction that ended early at a small script.
    FinishSmall,
    /// Extends a confirmation to three runs and ten seeds.
    Repeat,
    /// Reduces any attributed candidate.
    CheckAny,
}

impl Step {
    pub(super) fn purpose(self) -> Purpose {
        match self {
            Step::Narrow => Purpose::Attribution,
            Step::Reduce
            | Step::ReduceVague
            | Step::Retry
            | Step::Check
            | Step::Finish
            | Step::FinishSmall
            | Step::CheckAny => Purpose::Reductions,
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
    pub(crate) stage: Stage,
}

#[derive(Debug)]
pub(crate) enum Stage {
    Begun,
    /// So many runs of a confirmation have ended.
    Ran(u32),
    /// With its result, which is empty if it is not worth a line.
    Ended(String),
}

/// Does the most useful step that the plan allows, for as many candidates as there are jobs, and
/// saves the store. Returns the step; `None` if none is pending, or it was interrupted.
pub(crate) fn advance(
    store: &mut Store,
    examiner: &dyn Examine,
    plan: &Plan,
    tell: &(dyn Fn(Told<'_>) + Sync),
    interrupt: &Interrupt,
) -> Result<Option<Step>, Error> {
    let Some((step, mut ids)) = next(store, examiner, plan).filter(|_| !interrupt.is_set()) else {
        return Ok(None);
    };
    let (count, most_seconds) = plan.batch(store, step, ids.len().min(examiner.jobs()));
    ids.truncate(count);
    for &id in &ids {
        tell(Told { step, entry: &store.entries[id], stage: Stage::Begun });
    }
    let learned = if step == Step::Narrow { Vec::new() } else { store.patterns() };
    let examine = |id: usize| {
        let entry = &store.entries[id];
        let on_runs = &|runs| tell(Told { step, entry, stage: Stage::Ran(runs) });
        let mut work = Work { on_runs, ..Work::new(&learned, most_seconds, interrupt) };
        let result = isolated(|| work.run(step, entry, examiner));
        (work.meter.spent(), work.parts, work.facts, result)
    };
    // Threads of their own, because each waits for runs in the examiner's pool.
    let worked: Vec<_> = std::thread::scope(|scope| {
        let others: Vec<_> = ids[1..].iter().map(|&id| scope.spawn(move || examine(id))).collect();
        let joined = others
            .into_iter()
            .map(|it| it.join().unwrap_or_else(|panic| std::panic::resume_unwind(panic)));
        std::iter::once(examine(ids[0])).chain(joined).collect()
    });
    let mut failure = None;
    for (&id, (spent, parts, facts, result)) in ids.iter().zip(worked) {
        store.append(Event::Spent(Expense { purpose: step.purpose(), spent }));
        match step.purpose() {
            Purpose::Attribution => store.narrowing += spent.solver_seconds,
            Purpose::Reductions => store.narrowing = 0.0,
            _ => {}
        }
        for script in parts {
            let whole = &store.entries[id].found;
            store.add(Found {
                script: Stored(script),
                part_of: whole.part_of.or(Some(id)),
                ..whole.clone()
            });
        }
        for fact in facts {
            store.note(id, fact);
        }
        match result {
            Ok(Ok(())) => {}
            Ok(Err(error)) => {
                failure = failure.filter(|earlier: &Error| !earlier.is_interrupt()).or(Some(error));
                continue;
            }
            Err(message) => store.note(id, Fact::Dismissed(Dismissal::Internal(message))),
        }
        store.done.insert((step, id));
        if matches!(step, Step::Finish | Step::FinishSmall) {
            store.done.retain(|&(earlier, of)| of != id || earlier == step);
        }
    }
    store.save()?;
    for id in ids {
        let result = if store.done.contains(&(step, id)) {
            result_of(store, step, id)
        } else {
            String::new()
        };
        tell(Told { step, entry: &store.entries[id], stage: Stage::Ended(result) });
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
    let pending =
        Pending { store, examiner, generation: plan.generation, most_alike: plan.most_alike };
    let mut steps = plan.steps.clone();
    // A long queue of scripts with one cause must not keep a new cause waiting.
    let is_overdue = store.narrowing > plan.narrowing;
    steps.sort_by_key(|&step| {
        if step == Step::Narrow && is_overdue { (Step::ReduceVague, 1) } else { (step, 0) }
    });
    steps.into_iter().find_map(|step| {
        let ids = Some(pending.of(step)).filter(|ids| !ids.is_empty())?;
        let known = if step == Step::Confirm { pending.known_like(&ids) } else { Vec::new() };
        Some(if known.is_empty() { (step, ids) } else { (Step::Narrow, known) })
    })
}

fn result_of(store: &Store, step: Step, id: usize) -> String {
    let entry = &store.entries[id];
    let Some(cause) = store.grouping.cause_of(id).filter(|cause| cause.known.is_none()) else {
        return String::new();
    };
    let key = cause.key.as_ref().map(|key| format!(": {key}")).unwrap_or_default();
    match (step, entry.judged.as_ref().and_then(|judged| judged.refusal()), &entry.pattern) {
        (Step::Confirm | Step::Repeat, Some(refusal), _) => {
            format!("not confirmed: {}", refusal.reason)
        }
        (Step::Confirm, ..) => {
            cause.number.map(|it| format!("confirmed as defect {it:03}{key}")).unwrap_or_default()
        }
        (Step::Generalise, _, Some((trial, pattern))) => {
            format!("slow on {} of {} fresh scripts: {pattern}", trial.slow, trial.tried)
        }
        _ if step.purpose() == Purpose::Reductions => {
            let (before, after) =
                (entry.found.text.len(), store.setting().text(entry.script()).len());
            let which = if cause.witnesses.len() == 1 { "a new cause" } else { "an earlier cause" };
            format!("{before} -> {after} bytes, {which}{key}")
        }
        _ => String::new(),
    }
}
