//! The run's thread waits for its jobs, and takes in whatever ends first.

use std::time::{Duration, Instant};

use super::error::FuzzRunError;
use super::jobs::{Finished, Jobs};
use super::running::{FuzzRun, Phase};
use super::setup::Pace;
use super::stopping::StopReason;

const CLOCK_INTERVAL: Duration = Duration::from_secs(1);

impl<'a> FuzzRun<'a> {
    /// Waits until one job ends. Some job must be unfinished.
    pub(super) fn take_result(&mut self, jobs: &Jobs<'_, 'a>) -> Result<(), FuzzRunError> {
        match self.wait_for_job(jobs)? {
            Finished::Evaluation(id, evaluation) => {
                self.submitted.insert(id, Some(evaluation));
                return Ok(());
            }
            Finished::Run => return Ok(()),
            Finished::Probing(probed) => return self.finish_probing(probed),
            Finished::Template(slot, screened) => self.finish_template(slot, *screened)?,
            Finished::Step(outcome, number) => self.finish_step(*outcome, number, jobs.examiner)?,
        }
        self.begin_examinations(jobs)
    }

    /// Each evaluation of a script records the time so far. A run without scripts must save it by
    /// itself, also during a long step, or a kill would give it its budget again.
    fn wait_for_job(&mut self, jobs: &Jobs<'_, 'a>) -> Result<Finished, FuzzRunError> {
        if !self.setup.config.searches_only_templates() {
            return Ok(jobs.pool.wait());
        }

        loop {
            if self.clock_saved.is_none_or(|it| it.elapsed() >= CLOCK_INTERVAL) {
                self.recorder.save_clock(self.clock.spent())?;
                self.clock_saved = Some(Instant::now());
                self.setup.monitor.usage(&self.usage());
                self.setup.monitor.standing(&self.progress());
            }
            if let Some(finished) = jobs.pool.wait_at_most(CLOCK_INTERVAL) {
                return Ok(finished);
            }
        }
    }

    /// Before a generation: learns from the steps that have ended, and begins further ones.
    pub(super) fn examine(&mut self, jobs: &Jobs<'_, 'a>) -> Result<(), FuzzRunError> {
        // A generation that is recorded, if only a part of it, was bred without anything new.
        if self.is_next_begun() {
            self.avoid_costly(jobs.examiner);
            return Ok(());
        }

        if jobs.examiner.pace == Pace::BetweenGenerations {
            self.examine_until_idle(Phase::Paused, jobs)?;
            self.phase = Phase::Evaluating;
        }
        self.learn(jobs.examiner)?;
        self.avoid_costly(jobs.examiner);

        self.begin_probing(jobs);
        if !self.is_screening_templates() && self.are_templates_due(jobs) {
            self.begin_templates(jobs);
        }
        while (self.is_probing() || self.is_screening_templates()) && self.overlap() == 0 {
            self.take_result(jobs)?;
        }
        self.begin_examinations(jobs)
    }

    /// The loop of a run that has no scripts of a fixed size.
    pub(super) fn search_only_templates(
        &mut self,
        jobs: &Jobs<'_, 'a>,
    ) -> Result<StopReason, FuzzRunError> {
        loop {
            if let Some(reason) = self.reason_to_stop() {
                return Ok(reason);
            }

            self.begin_examinations(jobs)?;
            if !self.begin_templates(jobs) {
                return Ok(StopReason::Exhausted);
            }
            while self.is_screening_templates() {
                self.take_result(jobs)?;
            }
            self.setup.monitor.standing(&self.progress());

            if let Some(reason) = self.check_templates()? {
                return Ok(reason);
            }
        }
    }

    /// After the last generation, all jobs confirm what the budget allows.
    pub(super) fn examine_rest(
        &mut self,
        reason: StopReason,
        jobs: &Jobs<'_, 'a>,
    ) -> Result<(), FuzzRunError> {
        jobs.search_halt.set();

        // A short search can end before its candidates have had their turn.
        let has_bred = self.state.next_generation() > 1;
        if jobs.examiner.learns && has_bred && reason != StopReason::Budget {
            self.examine_until_idle(Phase::Paused, jobs)?;
        }

        let phase = if reason == StopReason::Budget { Phase::Spent } else { Phase::Over };
        self.examine_until_idle(phase, jobs)?;
        self.write_folders(jobs.examiner)
    }

    fn examine_until_idle(
        &mut self,
        phase: Phase,
        jobs: &Jobs<'_, 'a>,
    ) -> Result<(), FuzzRunError> {
        self.phase = phase;
        self.begin_examinations(jobs)?;

        while self.is_examining() || self.is_probing() || self.is_screening_templates() {
            self.take_result(jobs)?;
        }
        Ok(())
    }
}
