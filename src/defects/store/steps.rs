//! The steps from a candidate to a report, and [`advance`], which does the most useful pending one.

use super::entry::Entry;
use super::event::{Dismissal, Event, Fact, Found, Stored};
use super::examine::{Error, Examine, Work};
use super::pending::Pending;
use super::plan::Plan;
use super::state::Store;
use crate::defects::reduce::property::Spent;
use crate::defects::reports::expenses::{Expense, Purpose};
use crate::smt::smtlib::script::Script;
use crate::solvers::solver::process::Interrupt;
use crate::support::isolate::isolated;

/// What can be done with a candidate. A [`Plan`] lists the steps that may begin, in order.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Step {
    /// Gathers the evidence by which a new candidate is grouped. Most need no further step.
    Attribute,
    /// Finds the assertions and operators that a diagnosed or known script needs.
    Narrow,
    Reduce(Occasion),
    /// Confirms a cause by one witness.
    Confirm,
    /// Extends a confirmation to three runs and ten seeds.
    Repeat,
    /// Samples where the target is stuck on a defect.
    Locate,
    /// Learns the pattern of a cause.
    Generalise,
    /// Tries variants, options, other versions and scaled copies of a defect.
    Explain,
}

/// Why a candidate is reduced.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Occasion {
    /// It has none of the causes so far.
    New,
    /// It has none of the causes, but a search will likely find a simpler script like it.
    Vague,
    /// Its attribution is doubtful, or it promises a more exact witness.
    Doubtful,
    /// Its diagnosis promises a better report than the defect has.
    Promising,
    /// It is reported, and its reduction was paused or ended early.
    Unfinished,
    /// All witnesses of its cause are refuted.
    Retry,
    /// A report shows it as a further example.
    Example,
    /// Nothing else waits.
    Spare,
}

impl Step {
    pub(super) fn purpose(self) -> Purpose {
        match self {
            Step::Attribute | Step::Narrow => Purpose::Attribution,
            Step::Reduce(_) => Purpose::Reductions,
            Step::Generalise => Purpose::Patterns,
            Step::Confirm | Step::Repeat => Purpose::Confirmation,
            Step::Locate | Step::Explain => Purpose::Explanation,
        }
    }
}

/// What came of one step on one candidate.
struct Outcome {
    spent: Spent,
    facts: Vec<Fact>,
    parts: Vec<Script>,
    /// The outer error is the message of a panic.
    result: Result<Result<(), Error>, String>,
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
    /// The step has ended with this result, which is empty if it is not worth a line.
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
    if interrupt.is_set() {
        return Ok(None);
    }
    let Some((step, mut ids)) = choose_step(store, examiner, plan) else { return Ok(None) };
    let batch = plan.batch(store, step, ids.len().min(examiner.jobs()));
    ids.truncate(batch.candidates);

    let learned =
        if step.purpose() == Purpose::Attribution { Vec::new() } else { store.patterns() };
    for &id in &ids {
        tell(Told { step, entry: &store.entries[id], stage: Stage::Begun });
    }
    let outcomes = run_side_by_side(&ids, &|id| {
        let entry = &store.entries[id];
        let on_runs = &|runs| tell(Told { step, entry, stage: Stage::Ran(runs) });
        let mut work = Work { on_runs, ..Work::new(&learned, batch.seconds_each, interrupt) };
        let result = isolated(|| work.run(step, entry, examiner));
        Outcome { spent: work.meter.spent(), facts: work.facts, parts: work.parts, result }
    });

    let mut errors = Vec::new();
    for (&id, outcome) in ids.iter().zip(outcomes) {
        errors.extend(record(store, step, id, outcome).err());
    }
    store.save()?;

    for id in ids {
        let result = describe_result(store, step, id).unwrap_or_default();
        tell(Told { step, entry: &store.entries[id], stage: Stage::Ended(result) });
    }
    if errors.is_empty() {
        return Ok(Some(step));
    }
    errors.into_iter().find(|error| !error.is_interrupt()).map_or(Ok(None), Err)
}

/// Whether the plan allows a step that is not done.
pub(crate) fn is_pending(store: &Store, examiner: &dyn Examine, plan: &Plan) -> bool {
    choose_step(store, examiner, plan).is_some()
}

/// The first step of the plan for which candidates wait, or the narrowing that must precede it.
fn choose_step(store: &Store, examiner: &dyn Examine, plan: &Plan) -> Option<(Step, Vec<usize>)> {
    let pending = Pending { store, examiner, generation: plan.generation };
    let mut waiting = plan.steps.iter().map(|&step| (step, pending.waiting_for(step)));
    let (step, ids) = waiting.find(|(_, ids)| !ids.is_empty())?;

    let to_narrow = pending.to_narrow_before(step, &ids);
    Some(if to_narrow.is_empty() { (step, ids) } else { (Step::Narrow, to_narrow) })
}

/// Each candidate gets a thread of its own, because it waits for runs in the examiner's pool.
fn run_side_by_side(ids: &[usize], run: &(dyn Fn(usize) -> Outcome + Sync)) -> Vec<Outcome> {
    std::thread::scope(|scope| {
        let others: Vec<_> = ids[1..].iter().map(|&id| scope.spawn(move || run(id))).collect();
        let joined = others
            .into_iter()
            .map(|it| it.join().unwrap_or_else(|panic| std::panic::resume_unwind(panic)));
        std::iter::once(run(ids[0])).chain(joined).collect()
    })
}

/// Stores what a step has found, even if it then failed.
fn record(store: &mut Store, step: Step, id: usize, outcome: Outcome) -> Result<(), Error> {
    store.append(Event::Spent(Expense { purpose: step.purpose(), spent: outcome.spent }));
    match step.purpose() {
        Purpose::Attribution => store.attribution_seconds += outcome.spent.solver_seconds,
        Purpose::Reductions => store.attribution_seconds = 0.0,
        _ => {}
    }

    for script in outcome.parts {
        let whole = store.entries[id].found.clone();
        store.add(Found { script: Stored(script), part_of: Some(store.whole(id)), ..whole });
    }
    // A reduction that only narrows has found another symptom, and must begin again.
    let begins_again = matches!((step, &outcome.facts[..]), (Step::Reduce(_), [Fact::Narrowed(_)]));
    for fact in outcome.facts {
        store.note(id, fact);
    }
    match outcome.result {
        Ok(result) => result?,
        Err(panic) => store.note(id, Fact::Dismissed(Dismissal::Internal(panic))),
    }

    // A smaller script needs its other steps again.
    if step == Step::Reduce(Occasion::Unfinished) {
        store.done.retain(|&(_, of)| of != id);
    }
    if !begins_again {
        store.done.insert((step, id));
    }
    Ok(())
}

/// A finished step's result, if that is worth a line of progress.
fn describe_result(store: &Store, step: Step, id: usize) -> Option<String> {
    let entry = &store.entries[id];
    let cause = store.grouping.cause_of(id)?;
    if cause.known.is_some() || !store.done.contains(&(step, id)) {
        return None;
    }

    let key = cause.reported_key(&store.entries).map(|key| format!(": {key}")).unwrap_or_default();
    let refusal = entry.judged.as_ref().and_then(|judged| judged.refusal());
    match (step, refusal) {
        (Step::Confirm | Step::Repeat, Some(refusal)) => {
            Some(format!("not confirmed: {}", refusal.reason))
        }
        (Step::Confirm, None) => Some(format!("confirmed as defect {:03}{key}", cause.number?)),
        (Step::Generalise, _) => {
            let (trial, pattern) = entry.pattern.as_ref()?;
            Some(format!("slow on {} of {} fresh scripts: {pattern}", trial.slow, trial.tried))
        }
        (Step::Reduce(_), _) => {
            let before = entry.found.text.len();
            let after = store.setting().text(entry.script()).len();
            let which = if cause.witnesses.len() == 1 { "a new cause" } else { "an earlier cause" };
            Some(format!("{before} -> {after} bytes, {which}{key}"))
        }
        _ => None,
    }
}
