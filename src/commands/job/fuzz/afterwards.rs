//! What a run does after its search: it lists its defects and writes one summary of all. A search
//! that has ended before its budget leaves time to finish the triage and the hunt.

use std::num::NonZeroUsize;
use std::path::Path;
use std::time::{Duration, Instant};

use super::aftermath::{Failures, recount};
use super::suspects::{judge_suspects, say_unchecked};
use super::unchecked::Unchecked;
use crate::commands::job::recorded::recorded;
use crate::commands::job::triage::{Given, TriageRequest, triaged};
use crate::defects::store::views::RunFolders;
use crate::fuzzing::config::RunConfig;
use crate::fuzzing::record::format::Summary;
use crate::fuzzing::run::{Report, StopReason};
use msf_solvers::solver::process::Interrupt;
use msf_support::storage::{RunDirectory, names};

/// The part of the core time of a run without a budget of wall time that its triage may take.
const TRIAGE_SHARE: f64 = 0.1;
/// And its hunt.
const HUNT_SHARE: f64 = 0.05;
/// What the two may take at least of a run without a budget of wall time, so that a short run's
/// first defect is reduced and explained too.
const LEAST_TRIAGE: Duration = Duration::from_mins(2);
const LEAST_HUNT: Duration = Duration::from_mins(1);
/// With less time than this left, nothing is begun.
const TOO_LITTLE: Duration = Duration::from_secs(1);
/// Of the time that is left after the search, the part that is kept for the hunt while there are
/// suspects.
const HUNT_OF_REST: f64 = 0.3;

/// What a triage or a hunt may take.
#[derive(Clone, Copy, Debug)]
pub(super) struct Share {
    /// CPU time of solvers.
    pub(super) cpu: Duration,
    /// When it has to end.
    pub(super) deadline: Option<Instant>,
    /// Runs at once.
    pub(super) jobs: NonZeroUsize,
}

/// What is to come after the search.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Afterwards<'a> {
    /// Whether what is confirmed is triaged.
    pub(crate) triages: bool,
    /// Whether there is a hunt among the suspects.
    pub(crate) hunts: bool,
    /// Runs at once.
    pub(crate) jobs: NonZeroUsize,
    /// A file with more solver profiles.
    pub(crate) profiles: Option<&'a Path>,
}

impl Afterwards<'_> {
    /// Triages and hunts as far as there is time, and completes the summary by what came of it, or
    /// of what an earlier process did.
    ///
    /// # Errors
    /// When a solver is missing, or results cannot be written; those of the run itself are safe
    /// already.
    pub(super) fn of(
        &self,
        root: &Path,
        report: &Report,
        interrupt: &Interrupt,
    ) -> anyhow::Result<(Summary, Failures)> {
        // No other process is to go on in the directory meanwhile.
        let directory = RunDirectory::open(root)?;
        let mut summary = report.summary.clone();
        let (begun, mut folders) = (Instant::now(), RunFolders::new(root));
        if report.reason != StopReason::Interrupted {
            self.triage_and_hunt(&mut folders, &summary, interrupt)?;
            summary.afterwards_seconds += begun.elapsed().as_secs_f64();
        }
        let failures = recount(&directory, &mut summary, folders.tally())?;
        Ok((summary, failures))
    }

    /// Lets the run's store advance within the share, and writes `triage/`. Without a
    /// share, it only writes.
    fn triage(
        &self,
        run: &mut RunFolders,
        config: &RunConfig,
        share: Option<Share>,
        interrupt: &Interrupt,
    ) -> anyhow::Result<()> {
        let request = TriageRequest {
            budget: Some(share.map_or(Duration::ZERO, |share| share.cpu)),
            jobs: self.jobs,
            ..TriageRequest::of_run(run.root(), config, self.profiles)?
        };
        let deadline = share.map_or(Some(Instant::now()), |it| it.deadline);
        triaged(&request, Some(run), interrupt, &Given { deadline, ..Given::default() }).map(drop)
    }

    fn triage_and_hunt(
        &self,
        run: &mut RunFolders,
        summary: &Summary,
        interrupt: &Interrupt,
    ) -> anyhow::Result<()> {
        let root = &run.root().to_owned();
        let (config, _) = recorded(root)?;
        let time = Time::of(self.jobs, &config, summary);
        let unchecked = self.hunts.then(|| Unchecked::read(root)).transpose()?;
        let unchecked = unchecked.filter(|it| !it.suspects.is_empty());
        // A list that is there must not fall behind the run.
        let wants_list = (self.triages && summary.defects + summary.candidates > 0)
            || root.join(names::TRIAGE).is_dir();
        if wants_list && config.confirm.enabled && !interrupt.is_set() {
            self.triage(
                run,
                &config,
                time.for_triage(unchecked.is_none()).filter(|_| self.triages),
                interrupt,
            )?;
        }
        if let Some(unchecked) = unchecked.filter(|_| !interrupt.is_set()) {
            match time.for_hunt() {
                Some(share) => {
                    judge_suspects(root, &unchecked.suspects, share, self.profiles, interrupt)?;
                }
                None => say_unchecked(&unchecked),
            }
        }
        Ok(())
    }
}

/// What is left of the budget after the search.
struct Time {
    /// When all must have ended; none without a budget of wall time.
    end: Option<Instant>,
    /// CPU time that the run took so far.
    spent: Duration,
    jobs: NonZeroUsize,
}

impl Time {
    fn of(jobs: NonZeroUsize, config: &RunConfig, summary: &Summary) -> Self {
        let seconds =
            |seconds: f64| Duration::try_from_secs_f64(seconds.max(0.0)).unwrap_or_default();
        let spent = summary.wall_seconds + summary.afterwards_seconds;
        let left = config.stop.budget.map(|budget| budget.saturating_sub(seconds(spent)));
        Time {
            end: left.and_then(|left| Instant::now().checked_add(left)),
            spent: seconds(summary.total_core_seconds),
            jobs,
        }
    }

    /// What the triage may take; `is_last` if no hunt follows. `None` if too little is left.
    fn for_triage(&self, is_last: bool) -> Option<Share> {
        let part = if is_last { 1.0 } else { 1.0 - HUNT_OF_REST };
        self.share(part, self.spent.mul_f64(TRIAGE_SHARE).max(LEAST_TRIAGE))
    }

    /// What the hunt may take; `None` if too little is left.
    fn for_hunt(&self) -> Option<Share> {
        self.share(1.0, self.spent.mul_f64(HUNT_SHARE).max(LEAST_HUNT))
    }

    /// This part of the time that is left, or without a budget of wall time `otherwise` of CPU
    /// time.
    fn share(&self, part: f64, otherwise: Duration) -> Option<Share> {
        let Some(end) = self.end else {
            return Some(Share { cpu: otherwise, deadline: None, jobs: self.jobs });
        };
        let now = Instant::now();
        let left = end.saturating_duration_since(now).mul_f64(part);
        let cpu = left * u32::try_from(self.jobs.get()).unwrap_or(u32::MAX);
        (left >= TOO_LITTLE).then(|| Share {
            cpu,
            deadline: now.checked_add(left),
            jobs: self.jobs,
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn time(left: Option<Duration>) -> Time {
        let end = left.and_then(|left| Instant::now().checked_add(left));
        Time { end, spent: Duration::from_mins(100), jobs: NonZeroUsize::MIN.saturating_add(1) }
    }

    #[test]
    fn a_budget_is_shared_by_triage_and_hunt_and_bounds_both() {
        let whole = time(Some(Duration::from_hours(100)));
        let triage = whole.for_triage(false).expect("there is time");
        // Two jobs use two seconds of CPU time in one.
        let (least, most) = (Duration::from_hours(139), Duration::from_hours(140));
        assert!((least..=most).contains(&triage.cpu), "{triage:?}");
        assert!(triage.deadline < whole.end, "the hunt has its share");
        let last = whole.for_triage(true).expect("there is time");
        assert!(last.cpu > Duration::from_hours(199) && last.deadline <= whole.end, "{last:?}");
    }

    #[test]
    fn nothing_is_begun_for_which_too_little_is_left() {
        let over = time(Some(TOO_LITTLE / 2));
        assert!(over.for_triage(true).is_none() && over.for_hunt().is_none());
    }

    #[test]
    fn without_a_budget_of_wall_time_both_take_a_share_of_what_the_run_took() {
        let free = time(None);
        let (triage, hunt) =
            (free.for_triage(false).expect("always"), free.for_hunt().expect("always"));
        assert_eq!((triage.cpu, triage.deadline), (Duration::from_mins(10), None));
        assert_eq!((hunt.cpu, hunt.deadline), (Duration::from_mins(5), None));
        let short = Time { spent: Duration::ZERO, ..free };
        assert_eq!(short.for_hunt().map(|share| share.cpu), Some(LEAST_HUNT));
    }
}
