//! One step on one candidate, from its beginning to its facts. A task holds a copy of all that it
//! needs, so the store can change while it runs.

use super::entry::Entry;
use super::event::{Dismissal, Event, Fact, Origin, Stored};
use super::examine::{Error, Examine, Work, start_threads};
use super::plan::Plan;
use super::state::Store;
use super::steps::{Occasion, Step};
use crate::defects::reduce::property::Spent;
use crate::defects::reports::expenses::{Expense, Purpose};
use msf_smt::smtlib::script::Script;
use msf_solvers::solver::process::Interrupt;
use msf_support::isolate::isolated;

#[derive(Debug)]
pub(crate) struct Task {
    pub(crate) step: Step,
    pub(crate) entry: Entry,
    pub(crate) id: usize,
    /// CPU seconds after which a reduction pauses.
    most_seconds: f64,
}

/// What came of a task.
#[derive(Debug)]
pub(crate) struct Outcome {
    pub(crate) step: Step,
    pub(crate) id: usize,
    spent: Spent,
    facts: Vec<Fact>,
    parts: Vec<Script>,
    /// Whether the interrupt was set when it ended.
    is_stopped: bool,
    /// The outer error is the message of a panic.
    result: Result<Result<(), Error>, String>,
}

impl Task {
    pub(super) fn new(store: &Store, plan: &Plan, id: usize) -> Self {
        let step = store.running[&id];
        let most_seconds = plan.most_seconds(store, step);
        Task { step, entry: store.entries[id].clone(), id, most_seconds }
    }

    /// Without `shared` threads, it runs one solver at a time. With them, a reduction also tries
    /// forms that it may not need.
    pub(crate) fn run(
        self,
        examiner: &dyn Examine,
        shared: Option<&rayon::ThreadPool>,
        interrupt: &Interrupt,
    ) -> Outcome {
        let run = |threads: &rayon::ThreadPool| {
            let mut work = Work {
                limit: self.entry.found.limit,
                most_seconds: self.most_seconds,
                ..Work::new(threads, interrupt)
            };
            let result = isolated(|| work.run(self.step, &self.entry, examiner));

            Outcome {
                spent: work.meter.spent(),
                facts: work.facts,
                parts: work.parts,
                is_stopped: interrupt.is_set(),
                ..self.outcome_without_facts(result)
            }
        };

        let ran = shared.map_or_else(|| start_threads(1).map(|own| run(&own)), |it| Ok(run(it)));
        ran.unwrap_or_else(|error| self.outcome_without_facts(Ok(Err(error.into()))))
    }

    fn outcome_without_facts(&self, result: Result<Result<(), Error>, String>) -> Outcome {
        Outcome {
            step: self.step,
            id: self.id,
            spent: Spent::default(),
            facts: Vec::new(),
            parts: Vec::new(),
            is_stopped: false,
            result,
        }
    }
}

impl Store {
    /// Saves what a task has found, even if it then failed or was interrupted. Returns its result
    /// in words, if that is worth a line of progress.
    pub(crate) fn finish_task(&mut self, outcome: Outcome) -> Result<Option<String>, Error> {
        let Outcome { step, id, .. } = outcome;
        self.running.remove(&id);

        let recorded = self.record(outcome);
        self.save()?;

        match recorded {
            Err(error) if !error.is_interrupt() => Err(error),
            _ => Ok(self.describe_result(step, id)),
        }
    }

    fn record(&mut self, outcome: Outcome) -> Result<(), Error> {
        let Outcome { step, id, spent, facts, parts, is_stopped, result } = outcome;
        self.charge(id, Expense { purpose: step.purpose(), spent });

        for script in parts {
            self.add(self.entries[id].found.part(self.whole(id), Stored(script)));
        }
        // A reduction that only narrows has found another symptom, and must begin again.
        let begins_again = matches!((step, &facts[..]), (Step::Reduce(_), [Fact::Narrowed(_)]));
        for fact in facts {
            self.note(id, fact);
        }
        match result {
            // A step that was given up without an interrupt must not begin again.
            Ok(Err(error)) if error.is_interrupt() && !is_stopped => {}
            Ok(result) => result?,
            Err(panic) => self.note(id, Fact::Dismissed(Dismissal::Internal(panic))),
        }

        // A smaller script needs its other steps again.
        if step == Step::Reduce(Occasion::Unfinished) {
            self.done.retain(|&(_, of)| of != id);
        }
        if !begins_again {
            self.done.insert((step, id));
        }
        Ok(())
    }

    fn charge(&mut self, id: usize, expense: Expense) {
        if self.entries[id].found.origin == Origin::Template {
            return self.append(Event::SpentOnTemplate(expense));
        }

        self.append(Event::Spent(expense));
        match expense.purpose {
            Purpose::Attribution => self.attribution_seconds += expense.spent.solver_seconds,
            Purpose::Reductions => self.attribution_seconds = 0.0,
            _ => {}
        }
    }

    fn describe_result(&self, step: Step, id: usize) -> Option<String> {
        let entry = &self.entries[id];
        let cause = self.grouping.cause_of(id)?;
        if cause.known.is_some() || !self.done.contains(&(step, id)) {
            return None;
        }

        let key = cause.reported_key(&self.entries);
        let key = key.map(|key| format!(": {key}")).unwrap_or_default();
        let refusal = entry.judged.as_ref().and_then(|judged| judged.refusal());
        match (step, refusal) {
            (Step::Confirm | Step::Repeat, Some(refusal)) => {
                Some(format!("not confirmed: {}", refusal.reason))
            }
            (Step::Confirm, None) => {
                let best = &self.entries[cause.best];
                let bytes = self.setting().text(best.reported()).len();
                let form = if best.growing().is_some() { "template" } else { "script" };
                let number = cause.number?;
                Some(format!("confirmed as defect {number:03} with a {form} of {bytes} bytes{key}"))
            }
            // This promises no size and no new cause. The confirmation may fall back on a larger
            // script, and those of `--known` are only compared now.
            (Step::Reduce(_), _) => Some(match cause.number {
                Some(number) => format!("reduced, has the cause of defect {number:03}{key}"),
                None => format!("reduced, not confirmed yet{key}"),
            }),
            _ => None,
        }
    }
}
