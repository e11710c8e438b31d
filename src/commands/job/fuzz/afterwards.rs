//! What a run does after its search: it lists its defects and writes one summary of all. A search
//! that has ended before its budget leaves time to finish the triage and the hunt.

use std::num::NonZeroUsize;
use std::path::Path;
use std::time::{Duration, Instant};

use super::Asked;
use super::aftermath::{Failures, Unchanged, recount};
use crate::commands::job::decisions::in_force;
use crate::commands::job::recorded::{find_unchanged, keep, read_answers, recorded};
use crate::commands::job::triage::{Extent, Given, TriageRequest, triaged};
use crate::defects::store::Store;
use crate::defects::store::views::RunFolders;
use crate::fuzzing::config::RunConfig;
use crate::fuzzing::record::format::Summary;
use crate::fuzzing::run::{Report, StopReason};
use msf_solvers::solver::process::Interrupt;
use msf_support::number::counted;
use msf_support::stderr::say;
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

impl Asked<'_> {
    /// Triages and hunts as far as there is time, and completes the summary by what came of it, or
    /// of what an earlier process did.
    ///
    /// # Errors
    /// When a solver is missing, or results cannot be written; those of the run itself are safe
    /// already.
    pub(super) fn finish(
        &self,
        root: &Path,
        report: &Report,
        interrupt: &Interrupt,
    ) -> anyhow::Result<(Summary, Failures)> {
        // No other process is to go on in the directory meanwhile.
        let directory = RunDirectory::open(root)?;
        let mut summary = report.summary.clone();
        let (begun, mut folders) = (Instant::now(), RunFolders::new(root));
        let mut solvers = find_unchanged(root, self.profiles)?;
        if report.reason != StopReason::Interrupted && solvers.is_ok() {
            let triaged = self.triage_and_hunt(&mut folders, &summary, interrupt);
            summary.afterwards_seconds += begun.elapsed().as_secs_f64();

            // A triage may fail because of a new build, which the summary must name.
            solvers = find_unchanged(root, self.profiles)?;
            if solvers.is_ok() {
                triaged?;
            }
        }
        if let Err(change) = &solvers {
            say!("warning: {change}: the results may mix two builds");
        }

        let target = solvers.as_ref().ok().map(|[target, _]| target.clone());
        let has_hunted = self.hunts && solvers.is_ok();
        let solvers = solvers.map(Unchanged::of);
        let failures =
            recount(&directory, &mut summary, folders.tally(), solvers, in_force(), interrupt)?;
        if has_hunted && !interrupt.is_set() {
            tell_of_unchecked(&summary);
        }

        // A build in which nothing was judged would only displace those that later nights ask.
        let has_news = summary.aftermath.reported.as_ref().is_some_and(|it| !it.is_empty());
        target.filter(|_| has_news || failures.all > 0).inspect(keep);
        Ok((summary, failures))
    }

    /// Lets the run's store advance, and writes `triage/`. Without time, it only writes.
    fn triage_and_hunt(
        &self,
        run: &mut RunFolders,
        summary: &Summary,
        interrupt: &Interrupt,
    ) -> anyhow::Result<()> {
        let root = &run.root().to_owned();
        let (config, _) = recorded(root)?;
        let hunts = self.hunts && has_open_answers(&read_answers(root)?);

        let triages = self.triages && config.confirm.enabled;
        // A list that is there must not fall behind the run.
        let has_list = config.confirm.enabled && root.join(names::TRIAGE).is_dir();
        let lists = has_list || (triages && summary.defects + summary.candidates > 0);
        if !(lists || hunts) || interrupt.is_set() {
            return Ok(());
        }

        let time = Time::of(self.jobs, &config, summary);
        let request = TriageRequest {
            budget: Some(time.for_all),
            jobs: self.jobs,
            extent: if lists && triages { Extent::Reports } else { Extent::Answers { lists } },
            ..TriageRequest::of_run(root, &config, self.profiles)?
        };
        let hunt = hunts.then_some(time.for_hunt);
        let given = Given { deadline: time.deadline, hunt, ..Given::default() };
        let (_, after) = triaged(&request, Some(run), interrupt, &given)?;

        after.tally.nothing_compared().inspect(|why| say!("hunt: {why}"));
        Ok(())
    }
}

fn has_open_answers(store: &Store) -> bool {
    let mut findings = store.findings().reports().iter().map(|it| &it.defect);
    findings.any(|it| it.unfinished || it.size_note.is_some())
        || !store.unchecked().suspects.is_empty()
}

fn tell_of_unchecked(summary: &Summary) {
    if let Some(count @ 1..) = summary.aftermath.unjudged_suspects {
        let answers = counted(count as usize, "suspect answer");
        say!("hunt: {answers} not checked, because the budget was used up");
    }
}

/// What is left of the budget after the search.
#[derive(Debug, PartialEq)]
struct Time {
    /// `None` without a budget of wall time.
    deadline: Option<Instant>,
    /// CPU time of solvers, and the part of it that the suspects may take.
    for_all: Duration,
    for_hunt: Duration,
}

impl Time {
    fn of(jobs: NonZeroUsize, config: &RunConfig, summary: &Summary) -> Self {
        let seconds =
            |seconds: f64| Duration::try_from_secs_f64(seconds.max(0.0)).unwrap_or_default();
        let elapsed = seconds(summary.wall_seconds + summary.afterwards_seconds);

        match config.stop.budget {
            Some(budget) => Time::within(budget.saturating_sub(elapsed), jobs),
            None => Time::after(seconds(summary.total_core_seconds)),
        }
    }

    fn within(left: Duration, jobs: NonZeroUsize) -> Self {
        let left = if left < TOO_LITTLE { Duration::ZERO } else { left };
        let cpu = left.saturating_mul(u32::try_from(jobs.get()).unwrap_or(u32::MAX));
        Time { deadline: Instant::now().checked_add(left), for_all: cpu, for_hunt: cpu }
    }

    /// The shares of a run that has spent so much CPU time.
    fn after(spent: Duration) -> Self {
        let for_hunt = spent.mul_f64(HUNT_SHARE).max(LEAST_HUNT);
        let for_triage = spent.mul_f64(TRIAGE_SHARE).max(LEAST_TRIAGE);
        Time { deadline: None, for_all: for_triage + for_hunt, for_hunt }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_budget_gives_all_jobs_what_is_left_unless_that_is_too_little() {
        let jobs = NonZeroUsize::MIN.saturating_add(1);

        assert_eq!(Time::within(Duration::from_hours(1), jobs).for_all, Duration::from_hours(2));
        assert_eq!(Time::within(TOO_LITTLE / 2, jobs).for_all, Duration::ZERO);
    }

    #[test]
    fn without_a_budget_of_wall_time_both_take_a_share_of_what_the_run_took() {
        let [for_all, for_hunt] = [15, 5].map(Duration::from_mins);

        assert_eq!(
            Time::after(Duration::from_mins(100)),
            Time { deadline: None, for_all, for_hunt }
        );
        assert_eq!(Time::after(Duration::ZERO).for_hunt, LEAST_HUNT);
    }
}
