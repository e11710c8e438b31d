//! The phases of a run: the search, the measurement of its result set, and the triage
//! and the census of its candidates.

use std::collections::BTreeSet;
use std::path::{Path, PathBuf};
use std::time::Duration;

use anyhow::{Context, ensure};
use parking_lot::Mutex;

use super::Searches;
use crate::experiments::task::{Suspects, TaskRun};
use crate::experiments::{Census, CensusSettings, Phase, TriageSettings, Triaged};
use crate::fuzzing::record::format::ResultRow;
use crate::fuzzing::record::{ResultSet, read_defects, read_population, read_summary};
use msf_smt::smtlib::parser::{self, ParseOptions};
use msf_smt::smtlib::script::Script;
use msf_solvers::evaluate::runtime::ran_out;
use msf_solvers::evaluate::time;
use msf_solvers::solver::installed::Solver;
use msf_solvers::solver::profile::SolverSpec;
use msf_support::parallel;
use msf_support::stderr::progress;
use msf_support::storage::{RecordError, RunDirectory, names};
use msf_support::threads::thread_pool;

/// Takes the run through the phases that it has left.
pub(super) fn run(searches: &Searches, run: &TaskRun<'_>) -> anyhow::Result<()> {
    let task = run.task;
    if run.phase()? < Phase::Measuring {
        let settings = searches.options(task.arm, run.seed());
        ensure!(
            run.threads.get() == 1 || settings.budget.is_none(),
            "it has a `budget` of elapsed time, so more cores would favour it over the others: \
             leave out --jobs"
        );
        let suspects = if searches.check_suspects { Suspects::Checked } else { Suspects::Kept };
        run.jobs.fuzz(&run.root(), settings, suspects, run.threads)?;
    }
    if run.interrupt.is_set() {
        return Ok(());
    }
    if run.phase()? == Phase::Measuring {
        progress!("measuring the result set of {task}");
        measure(run, searches.measure_limit).context("measuring the result set")?;
    }
    if run.phase()? == Phase::Triaging
        && let Some(settings) = searches.triage(task.arm)
        && Triaged::read(&run.root())?.is_none()
    {
        progress!("triaging {task}");
        triage(run, &settings).context("the triage")?;
    }
    if run.phase()? == Phase::Triaging
        && !run.interrupt.is_set()
        && let Some(settings) = &searches.census
        && !settings.is_done(&run.root())?
    {
        progress!("counting the causes of {task}");
        census(run, settings, searches.config(task.arm, run.seed())?.limit)
            .context("the count of causes")?;
    }
    Ok(())
}

/// Runs both solvers on each member of the result set that was not measured yet.
fn measure(run: &TaskRun<'_>, limit: Duration) -> anyhow::Result<()> {
    let (root, interrupt) = (&run.root(), run.interrupt);
    let [target, reference] = run.jobs.solvers_of(root)?;
    let directory = RunDirectory::open(root)?;
    let results = ResultSet::open(&directory, limit.as_secs_f64())?;
    let mut members = read_population(root)?;
    members.retain(|id, _| !results.rows().contains_key(id));
    let results = Mutex::new(results);
    let measure_member = |(id, path): (u32, PathBuf)| {
        let script = read_member(&path, &target)?;
        let row = ResultRow::new(
            id,
            limit.as_secs_f64(),
            &time(&script, &target, limit, interrupt)?,
            &time(&script, &reference, limit, interrupt)?,
        );
        Ok(results.lock().add(row)?)
    };
    thread_pool(run.threads.get())?.install(|| parallel::try_map(members, measure_member).map(drop))
}

fn read_member(path: &Path, target: &Solver) -> anyhow::Result<Script> {
    let text =
        std::fs::read_to_string(path).with_context(|| format!("cannot read {}", path.display()))?;
    let options = ParseOptions { dialect: Some(target.profile.dialect) };
    Ok(parser::parse(&text, &path.display().to_string(), &options)?)
}

/// Records what the triage came to, unless it is interrupted: then the next call goes on.
fn triage(run: &TaskRun<'_>, settings: &TriageSettings) -> anyhow::Result<()> {
    let root = &run.root();
    // A solver that was replaced since would find something else.
    run.jobs.solvers_of(root)?;
    let directory = RunDirectory::open(root)?;
    let summary = read_summary(root)?
        .ok_or(RecordError::NotARun { path: root.clone(), missing: names::SUMMARY })?;
    let allowance = settings.allowance(summary.charged_seconds);
    let triage = if read_defects(root)?.is_empty() {
        None
    } else {
        Some(run.jobs.triage(root, allowance, settings.confirm_limit)?)
    };
    if !run.interrupt.is_set() {
        directory.write(
            names::TRIAGED,
            &serde_json::to_vec_pretty(&Triaged::of_list(triage.as_ref(), allowance))?,
        )?;
    }
    Ok(())
}

/// Finds the causes of all candidates, and runs the result set on the other releases.
fn census(run: &TaskRun<'_>, settings: &CensusSettings, limit: Duration) -> anyhow::Result<()> {
    let root = &run.root();
    let [target, _] = run.jobs.solvers_of(root)?;
    let (directory, members) = (RunDirectory::open(root)?, read_population(root)?);
    let timeouts = |release: Option<&SolverSpec>| {
        let mut slow = BTreeSet::new();
        let Some(release) = release else { return Ok(slow) };
        let solver = run.jobs.solver(release)?;
        for (&id, path) in &members {
            if ran_out(&time(&read_member(path, &target)?, &solver, limit, run.interrupt)?, limit) {
                slow.insert(id);
            }
        }
        anyhow::Ok(slow)
    };
    // The causes do not depend on the other releases, which are all that can have changed.
    let causes = match Census::read(root)? {
        Some(earlier) => earlier.causes,
        None => run.jobs.causes(root)?,
    };
    let census = Census {
        settings: settings.clone(),
        causes,
        result_set: members.keys().copied().collect(),
        timeouts_before: timeouts(settings.before.as_ref())?,
        timeouts_after: timeouts(settings.after.as_ref())?,
    };
    Ok(directory.write(names::CENSUS, &serde_json::to_vec_pretty(&census)?)?)
}
