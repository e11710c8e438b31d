//! One task: a run of an experiment from wherever it is to its end; of a campaign, with the measurement of its
//! result set, and the triage of its candidates.

use std::num::NonZeroUsize;
use std::path::{Path, PathBuf};
use std::sync::{Mutex, PoisonError};
use std::time::{Duration, Instant};

use anyhow::{Context, ensure};
use rayon::prelude::*;

use super::{INTERRUPTED, coverage::Covering, hunt::Hunt, triage};
use crate::commands::console::Console;
use crate::commands::exit::Status;
use crate::commands::job::fuzz::{self, Asked};
use crate::commands::job::recorded::{check_same, load_theories, recorded};
use crate::experiments::{ExperimentFolder, Phase, Runs, Task};
use crate::fuzzing::campaign::Reserve;
use crate::fuzzing::record::format::ResultRow;
use crate::fuzzing::record::{ResultSet, read_population};
use crate::smt::smtlib::parser::{self, ParseOptions};
use crate::solvers::evaluate::{EvaluateError, time};
use crate::solvers::solver::installed::Solver;
use crate::solvers::solver::process::Interrupt;
use crate::solvers::solver::profile::SolverSpec;
use crate::solvers::solver::provision::{Cache, find, known_profiles};
use crate::support::storage::{RunDirectory, names};
use crate::support::threads::thread_pool;

/// A task to be run.
#[derive(Clone, Debug)]
pub struct TaskRequest {
    /// The experiment's folder.
    pub folder: PathBuf,
    /// The task, counted from 0, where `run` does not name it.
    pub index: Option<usize>,
    /// The task by its run directory, ARM/NNN or ARM/DEFECT/NNN.
    pub run: Option<String>,
    /// Wait so long for a process that still works in the run directory, instead of failing.
    pub wait_for_lock: Option<Duration>,
    /// A file with more solver profiles.
    pub profiles: Option<PathBuf>,
}

/// Runs the task on one core. Whatever it finds done stays; whenever it is stopped, the next call goes on.
///
/// # Errors
/// No such task, a solver that is missing, or a result that cannot be written.
pub fn run(args: &TaskRequest, interrupt: &Interrupt) -> anyhow::Result<Status> {
    run_with(args, NonZeroUsize::MIN, interrupt)
}

/// Like [`run`], but a campaign searches and measures `jobs` scripts at once.
pub(crate) fn run_with(args: &TaskRequest, jobs: NonZeroUsize, interrupt: &Interrupt) -> anyhow::Result<Status> {
    let folder = ExperimentFolder::open(&args.folder)?;
    let plan = folder.plan();
    let task = match (&args.run, args.index) {
        (Some(name), _) => plan.named(name)?,
        (None, index) => plan.task(index.unwrap_or_default())?,
    };
    wait_until_free(&folder.run(&task), args.wait_for_lock.unwrap_or_default(), interrupt);
    let console = Console::new(jobs.get());
    let status = match finish(&folder, task, args.profiles.as_deref(), jobs, &console, interrupt) {
        Err(error) if matches!(error.downcast_ref(), Some(EvaluateError::Interrupted)) => Status::Interrupted,
        status => status?,
    };
    console.close();
    console.say(&match status {
        Status::Interrupted => INTERRUPTED.to_owned(),
        _ => format!("{task} is finished; `experiment run` finishes the other runs and writes the tables"),
    });
    Ok(status)
}

/// Takes the task through the phases that it has left.
fn finish(
    folder: &ExperimentFolder,
    task: Task<'_>,
    profiles: Option<&Path>,
    jobs: NonZeroUsize,
    console: &Console,
    interrupt: &Interrupt,
) -> anyhow::Result<Status> {
    let (plan, root) = (folder.plan(), folder.run(&task));
    let campaigns = match &plan.runs {
        Runs::Campaigns(campaigns) => campaigns,
        Runs::Coverage(coverages) => {
            let covering = Covering { coverages, arm: task.arm, seed: plan.seed_of(task.repeat), profiles };
            return covering.run(&root, interrupt).with_context(|| format!("run {task}"));
        }
        Runs::Hunts(hunts) => {
            let hunt = Hunt { folder, hunts, task, seed: plan.seed_of(task.repeat), profiles };
            return hunt.run(&root, interrupt).with_context(|| format!("run {task}"));
        }
    };
    let phase = || anyhow::Ok(folder.state(&task)?.phase);
    if phase()? < Phase::Measuring {
        let settings = campaigns.settings(task.arm, plan.seed_of(task.repeat));
        ensure!(
            jobs.get() == 1 || settings.budget.is_none(),
            "run {task} has a `budget` of wall time, so more cores would favour it over the others: leave out --jobs"
        );
        let asked = Asked {
            settings,
            screening: fuzz::ScreeningAsked::default(),
            profiles,
            known: &[],
            jobs: jobs.get(),
            reserve: Reserve::default(),
        };
        let report = if root.join(names::CONFIG).is_file() {
            fuzz::resume(asked, &root, interrupt, console)
        } else {
            fuzz::begin(asked, &root, interrupt, console)
        };
        console.close();
        report.with_context(|| format!("run {task}"))?;
    }
    if interrupt.is_set() {
        return Ok(Status::Interrupted);
    }
    if phase()? == Phase::Measuring {
        console.say(&format!("measuring the result set of {task}"));
        measure(&root, profiles, campaigns.measure_limit, jobs, interrupt)
            .with_context(|| format!("measuring {task}"))?;
    }
    if phase()? == Phase::Triaging
        && let Some(settings) = campaigns.triage(task.arm)
    {
        console.say(&format!("triaging {task}"));
        triage::run(&root, profiles, &settings, interrupt).with_context(|| format!("the triage of {task}"))?;
    }
    Ok(if phase()? == Phase::Finished { Status::Done } else { Status::Interrupted })
}

/// How often it is looked whether a run directory is free.
const LOOK_INTERVAL: Duration = Duration::from_millis(200);

/// Waits for a process that works in the run directory: an orphan of a job that the cluster started again. Whoever finds
/// the directory in use after that says so.
fn wait_until_free(root: &Path, patience: Duration, interrupt: &Interrupt) {
    let until = Instant::now() + patience;
    while RunDirectory::is_in_use(root) && Instant::now() < until && !interrupt.is_set() {
        std::thread::sleep(LOOK_INTERVAL);
    }
}

/// The target and the reference of a run, the same as in its search.
pub(super) fn solvers(root: &Path, profiles: Option<&Path>) -> anyhow::Result<[Solver; 2]> {
    let cache = Cache::locate()?;
    let known = known_profiles(profiles, &cache)?;
    let (config, environment) = recorded(root)?;
    load_theories(&config)?;
    let solver = |name: &str, role: &str| {
        let solver = find(&SolverSpec::parse(name)?, &known, &cache)?;
        check_same(&environment, role, &solver)?;
        anyhow::Ok(solver)
    };
    Ok([solver(&config.target, "target")?, solver(&config.reference, "reference")?])
}

/// Runs both solvers on each member of the result set that was not measured yet.
fn measure(
    root: &Path,
    profiles: Option<&Path>,
    limit: Duration,
    jobs: NonZeroUsize,
    interrupt: &Interrupt,
) -> anyhow::Result<()> {
    let [target, reference] = solvers(root, profiles)?;
    let directory = RunDirectory::open(root)?;
    let results = ResultSet::open(&directory, limit.as_secs_f64())?;
    let mut members = read_population(root)?;
    members.retain(|id, _| !results.rows().contains_key(id));
    let results = Mutex::new(results);
    let options = ParseOptions { dialect: Some(target.profile.dialect) };
    let measure_member = |(id, path): (u32, PathBuf)| {
        let text = std::fs::read_to_string(&path).with_context(|| format!("cannot read {}", path.display()))?;
        let script = parser::parse(&text, &path.display().to_string(), &options)?;
        let row = ResultRow::new(
            id,
            limit.as_secs_f64(),
            &time(&script, &target, limit, interrupt)?,
            &time(&script, &reference, limit, interrupt)?,
        );
        Ok(results.lock().unwrap_or_else(PoisonError::into_inner).add(row)?)
    };
    // Free threads take the next member, because the times range from milliseconds to the limit.
    thread_pool(jobs.get())?.install(|| members.into_iter().par_bridge().try_for_each(measure_member))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_run_waits_for_its_orphan_but_not_for_ever() {
        let folder = tempfile::tempdir().unwrap();
        let root = folder.path().join("run");
        let orphan = RunDirectory::create(&root).unwrap();
        wait_until_free(&root, Duration::ZERO, &Interrupt::new());
        assert!(RunDirectory::is_in_use(&root));
        let end = std::thread::spawn(move || {
            std::thread::sleep(Duration::from_millis(300));
            drop(orphan);
        });
        wait_until_free(&root, Duration::from_mins(10), &Interrupt::new());
        assert!(!RunDirectory::is_in_use(&root));
        end.join().unwrap();
    }
}
