//! `experiment task`: one run of an experiment, from wherever it is to its end.

use std::num::NonZeroUsize;
use std::path::PathBuf;
use std::time::Duration;

use super::INTERRUPTED;
use super::subcommands::Subcommands;
use crate::commands::exit::Status;
use crate::experiments::ExperimentFolder;
use crate::experiments::task::TaskRun;
use msf_solvers::solver::process::Interrupt;
use msf_support::stderr::progress;

/// A task to be run.
#[derive(Clone, Debug)]
pub(crate) struct TaskRequest {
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

/// Runs the task on `jobs` cores. Whatever it finds done stays; whenever it is stopped, the next
/// call goes on.
///
/// # Errors
/// No such task, a solver that is missing, or a result that cannot be written.
pub(crate) fn run(
    args: &TaskRequest,
    jobs: NonZeroUsize,
    interrupt: &Interrupt,
) -> anyhow::Result<Status> {
    let folder = ExperimentFolder::read(&args.folder)?;
    let plan = &folder.plan;
    let task = match (&args.run, args.index) {
        (Some(name), _) => plan.named(name)?,
        (None, index) => plan.task(index.unwrap_or_default())?,
    };
    let subcommands = Subcommands { profiles: args.profiles.as_deref(), interrupt };
    let run = TaskRun { folder: &folder, task, jobs: &subcommands, threads: jobs, interrupt };
    if !run.finish(args.wait_for_lock.unwrap_or_default())? {
        progress!("{INTERRUPTED}");
        return Ok(Status::Interrupted);
    }
    progress!("{task} is finished; `experiment run` finishes the other runs and writes the tables");
    Ok(Status::Done)
}
