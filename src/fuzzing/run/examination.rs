//! The run examines its candidates and suspects beside the search, on half of its jobs. Candidates
//! without a probable cause and new causes get the other half too.

use std::time::{Duration, Instant};

use super::error::FuzzRunError;
use super::jobs::{Finished, Jobs};
use super::monitor::Doing;
use super::running::{FuzzRun, Phase};
use super::setup::{Examiner, Pace};
use crate::defects::store::{self, Entry, Plan, Searched, Step, Store, Task};
use crate::fuzzing::record::format::ConfirmedRow;
use msf_smt::smtlib::printer::assertions_in_brief;
use msf_support::pool::Priority;
use msf_support::storage::names;
use msf_support::storage::table::Table;

/// Bringing `candidates/` up to date takes a pass over all of them, so it is done only so often.
const FOLDER_INTERVAL: Duration = Duration::from_secs(2);
/// The search gives up its last job only while the examination has taken at most so many times its
/// own time. Only the steps that lead to new defects ever want that much.
const TURN_FACTOR: f64 = 3.0;
/// Templates show new functions faster than any share could examine them, and a rare one needs many.
const TURN_FACTOR_OF_TEMPLATES: f64 = 1.0;

impl From<store::Error> for FuzzRunError {
    fn from(error: store::Error) -> Self {
        match error {
            store::Error::Record(error) => error.into(),
            store::Error::Oracle(error) => error.into(),
            store::Error::Evaluate(error) => error.into(),
        }
    }
}

impl<'a> FuzzRun<'a> {
    /// Goes on where an earlier process of the run has stopped, and completes what a kill has left
    /// of the store's folders.
    pub(super) fn prepare_examination(
        &mut self,
        examiner: Examiner<'_>,
    ) -> Result<(), FuzzRunError> {
        self.folders.hunt.update(&self.store)?;
        if !(examiner.learns || examiner.confirms || examiner.hunts) {
            return Ok(());
        }
        self.store.set(examiner.solvers.setting());
        self.record_defects(examiner)?;
        self.write_folders(examiner)
    }

    fn record_defects(&self, examiner: Examiner<'_>) -> Result<(), FuzzRunError> {
        if !examiner.confirms {
            return Ok(());
        }

        let elapsed_seconds = (self.clock.spent().wall_seconds * 10.0).round() / 10.0;
        let row = ConfirmedRow { elapsed_seconds, defects: self.store.defects().count() };
        Ok(Table::open(&self.recorder.directory().path(names::CONFIRMED))?.append(&row)?)
    }

    /// Saves the store, and brings all its folders up to date.
    pub(super) fn write_folders(&mut self, examiner: Examiner<'_>) -> Result<(), FuzzRunError> {
        if self.store.entries().is_empty() || !(examiner.learns || examiner.confirms) {
            return Ok(());
        }

        self.store.save()?;
        if examiner.confirms {
            self.folders.update(&mut self.store)?;
        } else {
            self.folders.update_candidates(&mut self.store)?;
        }
        self.folders_written = Instant::now();
        Ok(())
    }

    /// Gives the jobs that the search can spare to the most useful steps and checks.
    pub(super) fn begin_examinations(&mut self, jobs: &Jobs<'_, 'a>) -> Result<(), FuzzRunError> {
        let is_paced = jobs.examiner.pace == Pace::BetweenGenerations;
        let must_wait = is_paced && self.phase == Phase::Evaluating;
        let has_job = self.free_jobs(jobs) > 0 || self.lendable_jobs(jobs) > 0;
        if must_wait || jobs.halt.is_set() || !has_job {
            return Ok(());
        }

        if let Some(plan) = self.plan(jobs) {
            self.begin_steps(&plan, self.free_jobs(jobs), jobs)?;
            self.begin_steps(&plan.only_urgent(), self.lendable_jobs(jobs), jobs)?;
        }
        Ok(())
    }

    pub(super) fn is_examining(&self) -> bool {
        self.store.busy_jobs() > 0
    }

    fn free_jobs(&self, jobs: &Jobs<'_, '_>) -> usize {
        let allowed = match self.phase {
            Phase::Spent | Phase::Over => jobs.count,
            Phase::Evaluating if jobs.count > 1 => jobs.count / 2,
            // The search stands still meanwhile, so the two take turns.
            _ if self.is_turn_of_examination(jobs.examiner) => jobs.count,
            _ => 0,
        };
        allowed.saturating_sub(self.store.busy_jobs())
    }

    /// The search's own jobs that urgent steps may take. Until a search has learned the causes that
    /// wait, it would mostly find those again.
    fn lendable_jobs(&self, jobs: &Jobs<'_, '_>) -> usize {
        let lends = jobs.examiner.learns && self.has_searched_enough();
        if lends { jobs.count.saturating_sub(self.store.busy_jobs()) } else { 0 }
    }

    fn has_searched_enough(&self) -> bool {
        let has_only_templates = self.setup.config.searches_only_templates();
        let factor = if has_only_templates { TURN_FACTOR_OF_TEMPLATES } else { TURN_FACTOR };

        self.store.seconds() + self.store.answer_seconds() <= factor * self.searched_seconds()
    }

    /// A run's first result does not wait for its turn.
    fn is_turn_of_examination(&self, examiner: Examiner<'_>) -> bool {
        let is_result = |entry: &Entry| {
            if examiner.confirms { entry.judged.is_some() } else { entry.reduced.is_some() }
        };
        self.has_searched_enough() || !self.store.entries().iter().any(is_result)
    }

    /// The steps that may begin now; `None` if the run wants none.
    fn plan(&self, jobs: &Jobs<'_, '_>) -> Option<Plan> {
        let Examiner { learns, confirms, reports, hunts, .. } = jobs.examiner;
        let config = self.setup.config;
        let store = &self.store;
        let is_searching = self.phase.is_searching();

        // A run that has used up its solver time still owes one confirmation.
        let seconds = self.searched_seconds();
        let is_owed = store.entries().iter().all(|entry| entry.judged.is_none());
        let charged = seconds + store.learning_seconds();
        let is_spent = |budget: Duration| learns && is_searching && charged >= budget.as_secs_f64();
        let has_time = match self.phase {
            Phase::Spent => is_owed,
            _ => !config.stop.solver_budget.is_some_and(is_spent),
        };

        let spent = self.clock.spent();
        let share = config.confirm.share * jobs.count as f64 * spent.wall_seconds;
        let searched = Searched {
            seconds,
            learns,
            confirms: confirms && (is_owed || spent.confirm_seconds < share),
            reports,
            hunts: hunts && !jobs.search_halt.is_set(),
            generation: is_searching.then(|| self.state.next_generation()),
        };
        let is_wanted = confirms || ((learns || hunts) && is_searching);
        let plan = (has_time && is_wanted).then(|| Plan::of_search(store, searched))?;
        Some(if config.searches_only_templates() { plan.explaining_first() } else { plan })
    }

    fn begin_steps(
        &mut self,
        plan: &Plan,
        free: usize,
        jobs: &Jobs<'_, 'a>,
    ) -> Result<(), FuzzRunError> {
        let tasks = self.store.begin_tasks(jobs.examiner.solvers, plan, free);

        if !tasks.is_empty() {
            // After a power cut, a fact stands only with the generations before it.
            self.recorder.sync()?;
        }
        for task in tasks {
            self.submit_step(task, jobs);
        }
        Ok(())
    }

    fn submit_step(&self, task: Task, jobs: &Jobs<'_, 'a>) {
        let examiner = jobs.examiner.solvers;
        let halt = jobs.halt.clone();
        // While the search stands still, a step may use the jobs that the others leave.
        let threads = (self.phase != Phase::Evaluating).then_some(self.setup.pool);

        let number = task.candidate().map(|it| it.found.name.parse().unwrap_or(0));
        let step = task.step;
        let run = move || Finished::Step(task.run(examiner, threads, &halt).into(), number);

        if let Some(number) = number {
            self.tell_step(step, number, None);
            jobs.pool.submit(Priority::Urgent, move |_| run());
        } else {
            jobs.submit(Priority::Urgent, Doing::Checking, run);
        }
    }

    /// Stores what a step has found, and shows it.
    pub(super) fn finish_step(
        &mut self,
        outcome: store::Outcome,
        number: Option<u32>,
        examiner: Examiner<'_>,
    ) -> Result<(), FuzzRunError> {
        let Some(number) = number else {
            self.store.finish_task(outcome)?.inspect(|line| self.setup.monitor.finding(line));
            return Ok(self.folders.hunt.update(&self.store)?);
        };

        // What a run does not learn from counts as confirmation.
        let learns = examiner.learns && self.phase.is_searching();
        let unlearned =
            |store: &Store| store.seconds() - if learns { store.learning_seconds() } else { 0.0 };
        let seconds_before = unlearned(&self.store);
        let defects_before = numbered_defects(&self.store);

        let step = outcome.step;
        let result = self.store.finish_task(outcome)?;
        self.tell_step(step, number, Some(&result.unwrap_or_default()));
        self.clock.add_confirmation(unlearned(&self.store) - seconds_before);
        self.has_news = true;

        let defects = numbered_defects(&self.store);
        if defects.len() != defects_before.len() {
            self.record_defects(examiner)?;
        }

        let changes_report = matches!(step, Step::Locate | Step::Generalise | Step::Explain);
        if examiner.confirms && (changes_report || defects != defects_before) {
            self.write_folders(examiner)?;
            self.setup.monitor.standing(&self.progress());
        } else if self.folders_written.elapsed() >= FOLDER_INTERVAL {
            self.folders.update_candidates(&mut self.store)?;
            self.folders_written = Instant::now();
        }

        let is_new = |number| defects_before.iter().all(|&(earlier, _)| earlier != number);
        for (_, best) in defects.into_iter().filter(|&(number, _)| is_new(number)) {
            let text = self.store.setting().text(self.store.entries()[best].reported());
            self.setup.monitor.defect(&assertions_in_brief(&text));
        }
        Ok(())
    }

    /// Tells the monitor that a step begins, or with a result that it has ended.
    fn tell_step(&self, step: Step, number: u32, result: Option<&str>) {
        match step {
            Step::Confirm => self.setup.monitor.confirmation(number, result),
            _ => self.setup.monitor.learning(number, result),
        }
    }
}

/// The number and the reported script of each defect.
fn numbered_defects(store: &Store) -> Vec<(Option<u32>, usize)> {
    store.defects().map(|cause| (cause.number, cause.best)).collect()
}
