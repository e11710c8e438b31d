//! Runs what is not finished of an experiment, here or on a cluster, and writes the tables.

use std::io::Write;
use std::num::NonZeroUsize;
use std::path::PathBuf;

use anyhow::Context;

use super::subcommands::Subcommands;
use crate::commands::console::Console;
use crate::commands::exit::Status;
use crate::experiments::local::{Failure, Local, Worker};
use crate::experiments::slurm::{self, Options, Slurm, wait};
use crate::experiments::tables::Tables;
use crate::experiments::{Adjustments, ExperimentFolder, Overview, Phase, status};
use crate::fuzzing::config::absolute;
use msf_solvers::solver::process::Interrupt;
use msf_support::failure::ChildFailed;
use msf_support::number::positive;

/// Where runs are made.
#[derive(Clone, Copy, Debug, PartialEq, Eq, clap::ValueEnum)]
enum Engine {
    /// On this machine's cores
    Local,
    /// On a cluster, as Slurm jobs
    Slurm,
}

// No doc comment: it would replace the description of the subcommand.
#[derive(Clone, Debug, clap::Args)]
pub(crate) struct RunRequest {
    /// Where to run
    #[arg(long, value_name = "ENGINE", default_value = "local")]
    engine: Engine,
    /// Runs at once on this machine, one core each [default: all cores]
    #[arg(long, short, value_name = "N", value_parser = positive::<NonZeroUsize>)]
    jobs: Option<NonZeroUsize>,
    #[command(flatten)]
    pub adjustments: Adjustments,
    /// A file with more solver profiles
    #[arg(long, value_name = "FILE")]
    profiles: Option<PathBuf>,
    /// Print the first table as JSON
    #[arg(long)]
    json: bool,
    /// Wait for all jobs to end, then print the first table
    #[arg(long, help_heading = slurm::HEADING)]
    wait: bool,
    #[command(flatten)]
    slurm: Options,
}

/// Runs the experiment; what is submitted and the first table go to `output`.
pub(crate) fn run(
    request: &RunRequest,
    folder: &ExperimentFolder,
    interrupt: &Interrupt,
    output: &mut dyn Write,
) -> anyhow::Result<Status> {
    let console = Console::new(0);
    console.say(&format!("{} in {}", folder.plan.title, folder.root().display()));
    let failures = match request.engine {
        Engine::Local => request.run_here(folder, &console, interrupt),
        Engine::Slurm => {
            let submitted = Slurm { worker: request.worker()?, options: request.slurm.clone() }
                .submit(folder)?;
            write!(output, "{submitted}").context("cannot print the submitted jobs")?;
            if !request.wait && !Overview::read(folder)?.is_finished() {
                console.close();
                return Ok(Status::Done);
            }
            wait_for_jobs(folder, &console, interrupt)
        }
    };
    console.close();
    request.finish(folder, &failures?, interrupt, &console, output)
}

impl RunRequest {
    fn worker(&self) -> anyhow::Result<Worker> {
        let mut arguments = vec!["--quiet".to_owned()];
        if let Some(profiles) = &self.profiles {
            arguments.extend(["--profiles".to_owned(), absolute(profiles).display().to_string()]);
        }
        let program = std::env::current_exe().context("cannot find this program")?;
        Ok(Worker { program, arguments })
    }

    /// Runs all that is not finished on this machine.
    fn run_here(
        &self,
        folder: &ExperimentFolder,
        console: &Console,
        interrupt: &Interrupt,
    ) -> anyhow::Result<Vec<Failure>> {
        if !Overview::read(folder)?.is_finished() {
            folder.plan.kind.prepare(
                &folder.plan,
                &Subcommands { profiles: self.profiles.as_deref(), interrupt },
            )?;
        }
        let cores = || msf_support::threads::cores().get();
        let local =
            Local { worker: self.worker()?, jobs: self.jobs.map_or_else(cores, NonZeroUsize::get) };
        Ok(local.run_tasks(folder, interrupt, &mut watch(console))?)
    }

    /// Writes the tables of what is finished, and says what is not.
    fn finish(
        &self,
        folder: &ExperimentFolder,
        failures: &[Failure],
        interrupt: &Interrupt,
        console: &Console,
        output: &mut dyn Write,
    ) -> anyhow::Result<Status> {
        let overview = Overview::read(folder)?;
        if overview.count(Phase::Finished) > 0 {
            let tables = Tables::of(folder)?;
            let written = tables.write(folder)?;
            output
                .write_all(tables.headline(self.json)?.as_bytes())
                .context("cannot write the table")?;
            let place = written.first().and_then(|file| file.parent()).unwrap_or(folder.root());
            tracing::info!(tables = %place.display(), "tables written");
        }
        if interrupt.is_set() {
            console.say(super::INTERRUPTED);
            return Ok(Status::Interrupted);
        }
        if let Some(Failure { task, reason, code }) = failures.first() {
            let message = format!(
                "{} of {} runs failed, {task} first: {reason}; run the same command again to \
                 resume them",
                failures.len(),
                overview.tasks.len()
            );
            return Err(ChildFailed { message, code: *code }.into());
        }
        if !overview.is_finished() {
            let left = overview.tasks.len() - overview.count(Phase::Finished);
            console.say(&format!(
                "{left} runs are in progress in other processes; see `experiment status`"
            ));
        }
        Ok(Status::Done)
    }
}

/// Waits until all jobs are over; failures are the runs that are not finished then.
fn wait_for_jobs(
    folder: &ExperimentFolder,
    console: &Console,
    interrupt: &Interrupt,
) -> anyhow::Result<Vec<Failure>> {
    wait(folder, interrupt, &mut watch(console))?;
    if interrupt.is_set() {
        console.say(
            "the jobs stay in the queue: `experiment status` shows them, `experiment cancel` \
             removes them",
        );
        return Ok(Vec::new());
    }
    Ok(slurm::failures(folder)?)
}

/// Shows how far the experiment is.
fn watch(console: &Console) -> impl FnMut(&Overview<'_>) {
    |overview| console.status(&status::line(overview))
}
