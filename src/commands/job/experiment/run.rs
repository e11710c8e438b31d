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
use crate::experiments::{ExperimentFolder, Overview, Phase, status};
use crate::fuzzing::config::absolute;
use msf_solvers::solver::process::Interrupt;
use msf_support::failure::ChildFailed;

/// Where runs are made.
#[derive(Clone, Debug)]
pub(crate) enum Engine {
    /// On this machine.
    Local {
        /// Runs at once, one core each; as many as there are cores without.
        jobs: Option<NonZeroUsize>,
    },
    /// On a cluster, as jobs of Slurm.
    Slurm {
        /// What jobs ask of it.
        options: Options,
        /// Stay until all jobs are over.
        wait: bool,
    },
}

/// How what is not finished is run.
#[derive(Clone, Debug)]
pub(crate) struct RunRequest {
    /// Where.
    pub engine: Engine,
    /// A file with more solver profiles.
    pub profiles: Option<PathBuf>,
    /// Print the first table as JSON.
    pub json: bool,
}

/// Runs the experiment; what is submitted and the first table go to `output`.
///
/// # Errors
/// A run that failed, a cluster that does not take jobs, or a result that cannot be written.
pub(crate) fn run(
    request: &RunRequest,
    folder: &ExperimentFolder,
    interrupt: &Interrupt,
    output: &mut dyn Write,
) -> anyhow::Result<Status> {
    let console = Console::new(0);
    console.say(&format!("{} in {}", folder.plan.title, folder.root().display()));
    let failures = match &request.engine {
        Engine::Local { jobs } => request.run_here(*jobs, folder, &console, interrupt),
        Engine::Slurm { options, wait } => {
            let submitted =
                Slurm { worker: request.worker()?, options: options.clone() }.submit(folder)?;
            write!(output, "{submitted}").context("cannot print the submitted jobs")?;
            if !wait && !Overview::read(folder)?.is_finished() {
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
        jobs: Option<NonZeroUsize>,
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
            Local { worker: self.worker()?, jobs: jobs.map_or_else(cores, NonZeroUsize::get) };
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
            let written = tables.write()?;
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
