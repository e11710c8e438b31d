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
use msf_support::duration::parse_duration;
use msf_support::number::positive;
use msf_support::stderr::progress;

/// Run one task of an experiment.
#[derive(Clone, Debug, clap::Args)]
pub(crate) struct TaskRequest {
    /// The experiment's folder
    #[arg(value_name = "DIR")]
    folder: PathBuf,
    /// The run by its number in the plan, from 0, instead of --run
    #[arg(long, value_name = "N", conflicts_with = "run")]
    index: Option<usize>,
    /// The run by its folder in DIR/runs: ARM/NNN or ARM/DEFECT/NNN
    #[arg(long, value_name = "RUN", required_unless_present = "index")]
    run: Option<String>,
    /// Scripts at once in the search and in the measurement of its result set
    #[arg(
        long,
        short,
        value_name = "N",
        default_value = "1",
        value_parser = positive::<NonZeroUsize>
    )]
    jobs: NonZeroUsize,
    /// If another process holds the run directory's lock, wait this long instead of failing
    #[arg(long, value_name = "TIME", value_parser = parse_duration)]
    wait_for_lock: Option<Duration>,
    /// A file with more solver profiles
    #[arg(long, value_name = "FILE")]
    profiles: Option<PathBuf>,
}

/// Runs the task. Whatever it finds done stays; whenever it is stopped, the next call goes on.
pub(crate) fn run(args: &TaskRequest, interrupt: &Interrupt) -> anyhow::Result<Status> {
    let folder = ExperimentFolder::read(&args.folder)?;
    let plan = &folder.plan;
    let task = match (&args.run, args.index) {
        (Some(name), _) => plan.named(name)?,
        (None, index) => plan.task(index.unwrap_or_default())?,
    };
    let subcommands = Subcommands { profiles: args.profiles.as_deref(), interrupt };
    let run = TaskRun { folder: &folder, task, jobs: &subcommands, threads: args.jobs, interrupt };
    if !run.finish(args.wait_for_lock.unwrap_or_default())? {
        progress!("{INTERRUPTED}");
        return Ok(Status::Interrupted);
    }
    progress!("{task} is finished; `experiment run` finishes the other runs and writes the tables");
    Ok(Status::Done)
}
