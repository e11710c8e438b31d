//! Begins the most useful steps on the jobs that are free. No step waits for another one.

use super::event::Event;
use super::examine::{Error, Examine, start_threads};
use super::pending::Pending;
use super::plan::Plan;
use super::state::Store;
use super::steps::Step;
use super::task::{Outcome, Task};
use crate::defects::oracle::no_thread;
use crate::defects::reduce::property::Spent;
use crate::defects::reports::expenses::Expense;
use msf_solvers::solver::process::Interrupt;
use msf_support::pool::{Pool, Priority};

/// A step that has ended.
#[derive(Debug)]
pub(crate) struct Ended {
    pub(crate) step: Step,
    pub(crate) id: usize,
    /// Its result, if that is worth a line of progress.
    pub(crate) result: Option<String>,
}

impl Store {
    /// The jobs that running steps have taken.
    pub(crate) fn busy_jobs(&self) -> usize {
        self.running.len() + usize::from(self.answers.is_running)
    }

    /// Whether the plan allows a step that is neither done nor running.
    pub(crate) fn is_pending(&self, examiner: &dyn Examine, plan: &Plan) -> bool {
        self.choose_step(examiner, plan).is_some()
    }

    /// The tasks for at most so many further jobs. Each must end in [`Store::finish_task`].
    pub(crate) fn begin_tasks(
        &mut self,
        examiner: &dyn Examine,
        plan: &Plan,
        free: usize,
    ) -> Vec<Task> {
        let free = free.min(examiner.jobs().saturating_sub(self.busy_jobs()));

        let mut begun = Vec::new();
        while begun.len() < free
            && let Some((step, id)) = self.choose_step(examiner, plan)
        {
            if let Step::Hear(_) = step {
                self.answers.is_running = true;
            } else {
                self.fix_ids(step);
                self.running.insert(id, step);
            }
            begun.push((step, id));
        }

        begun.into_iter().map(|(step, id)| Task::new(self, plan, step, id)).collect()
    }

    /// A new candidate may be sorted in before earlier ones until an expense or a fact is stored.
    /// A running step needs its id, so this stores an expense of nothing.
    fn fix_ids(&mut self, step: Step) {
        if self.fixed_entries < self.entries.len() {
            self.append(Event::Spent(Expense { purpose: step.purpose(), spent: Spent::default() }));
        }
    }

    /// The first step of the plan that can begin, and its candidate.
    fn choose_step(&self, examiner: &dyn Examine, plan: &Plan) -> Option<(Step, usize)> {
        let pending = Pending { store: self, examiner, plan };
        plan.steps.iter().find_map(|&step| pending.next_for(step))
    }

    /// Does steps on all of the examiner's jobs, until the plan allows none or `interrupt` is set.
    pub(crate) fn advance(
        &mut self,
        examiner: &dyn Examine,
        plan: &dyn Fn(&Store) -> Plan,
        on_end: &mut dyn FnMut(&mut Store, Ended) -> anyhow::Result<()>,
        interrupt: &Interrupt,
    ) -> anyhow::Result<()> {
        let threads = &start_threads(examiner.jobs())?;

        interrupt.until(None, |halt| {
            let advanced = Pool::with(examiner.jobs(), |pool| {
                let _stop = halt.set_on_drop();
                loop {
                    if !interrupt.is_set() {
                        let plan = plan(self);
                        for task in self.begin_tasks(examiner, &plan, usize::MAX) {
                            pool.submit(Priority::Urgent, |_| {
                                task.run(examiner, Some(threads), halt)
                            });
                        }
                    }
                    if self.busy_jobs() == 0 {
                        return Ok(());
                    }

                    let outcome = pool.wait();
                    let Outcome { step, id, .. } = outcome;
                    let result = self.finish_task(outcome).map_err(Error::into_cause)?;
                    on_end(self, Ended { step, id, result })?;
                }
            });
            advanced.map_err(no_thread)?
        })
    }
}
