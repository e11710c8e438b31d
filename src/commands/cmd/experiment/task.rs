//! `experiment task`: one run of an experiment from wherever it is to its end.

use std::num::NonZeroUsize;
use std::path::PathBuf;
use std::time::Duration;

use crate::commands::exit::Status;
use crate::commands::job::experiment::task::{self, TaskRequest};
use msf_solvers::solver::process::Interrupt;
use msf_support::duration::parse_duration;
use msf_support::number::positive;

/// Run one task of an experiment.
#[derive(Clone, Debug, clap::Args)]
pub(crate) struct TaskArgs {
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
pub(super) fn run(args: &TaskArgs, interrupt: &Interrupt) -> anyhow::Result<Status> {
    let request = TaskRequest {
        folder: args.folder.clone(),
        index: args.index,
        run: args.run.clone(),
        wait_for_lock: args.wait_for_lock,
        profiles: args.profiles.clone(),
    };
    task::run(&request, args.jobs, interrupt)
}
