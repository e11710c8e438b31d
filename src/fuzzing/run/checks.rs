//! The run checks its suspect answers beside the search, one at a time.

use super::jobs::{Finished, Jobs};
use super::monitor::Doing;
use super::running::FuzzRun;
use super::setup::Among;
use msf_support::pool::Priority;

/// Most suspects turn out to be right, so their checks get only this share of the search's time,
/// or of the steps' if those have taken more.
const SHARE: f64 = 0.1;
/// Up to this share, the urgent ones, which have no probable cause, are still checked.
const SHARE_OF_URGENT: f64 = 0.3;

impl<'a> FuzzRun<'a> {
    /// Whether a check may take a job that no step wants.
    pub(super) fn is_check_due(&self, jobs: &Jobs<'_, '_>) -> bool {
        self.is_check_owed(0.0, jobs)
    }

    /// Whether a check comes before the steps, because those have left it no time.
    pub(super) fn is_check_overdue(&self, jobs: &Jobs<'_, '_>) -> bool {
        self.is_check_owed(self.setup.config.limit.as_secs_f64(), jobs)
    }

    /// Whether a suspect waits, and more than so many seconds of the share are unused.
    fn is_check_owed(&self, seconds: f64, jobs: &Jobs<'_, '_>) -> bool {
        let count = self.recorder.suspect_count();
        let share = if count > self.checks.urgent_checked_at { SHARE_OF_URGENT } else { SHARE };

        jobs.examiner.suspects.is_some()
            && !jobs.search_halt.is_set()
            && !self.checks.is_running
            && count > self.checks.all_checked_at
            && self.unused_seconds(share) > seconds
    }

    fn unused_seconds(&self, share: f64) -> f64 {
        share * self.searched_seconds().max(self.store.seconds()) - self.checks.seconds
    }

    pub(super) fn begin_check(&mut self, jobs: &Jobs<'_, 'a>) {
        let Some(suspects) = jobs.examiner.suspects else { return };
        let halt = jobs.halt.clone();
        let among = if self.unused_seconds(SHARE) > 0.0 { Among::All } else { Among::Urgent };

        self.checks.is_running = true;
        self.checks.begun_at = self.recorder.suspect_count();
        jobs.submit(Priority::Urgent, Doing::Checking, move || {
            Finished::Suspect(among, suspects.check_next(among, &halt))
        });
    }

    /// An error ends the checks, but not the search.
    pub(super) fn finish_check(&mut self, among: Among, checked: anyhow::Result<Option<f64>>) {
        self.checks.is_running = false;
        match checked {
            Ok(Some(seconds)) => self.checks.seconds += seconds,
            Ok(None) if among == Among::Urgent => {
                self.checks.urgent_checked_at = self.checks.begun_at;
            }
            Ok(None) => self.checks.all_checked_at = self.checks.begun_at,
            Err(error) => {
                self.checks.all_checked_at = usize::MAX;
                let note = format!("warning: suspect answers are no longer checked: {error:#}");
                self.setup.monitor.note(&note);
            }
        }
    }
}
