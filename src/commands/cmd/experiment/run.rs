//! `experiment run`: makes the folder, runs what is not finished, writes the tables.

use std::io::Write;
use std::path::Path;

use super::{Which, default_folder, is_folder, specified};
use crate::commands::exit::Status;
use crate::commands::job::experiment::run::{self as job, RunRequest};
use crate::experiments::{ExperimentFolder, Plan};
use msf_solvers::solver::process::Interrupt;

/// Run an experiment, or resume an interrupted one.
#[derive(Clone, Debug, clap::Args)]
pub(crate) struct RunArgs {
    #[command(flatten)]
    which: Which,
    #[command(flatten)]
    request: RunRequest,
}

impl RunArgs {
    /// The folder, made or continued.
    fn folder(&self) -> anyhow::Result<ExperimentFolder> {
        let Which { spec, scale, out } = &self.which;
        match spec {
            Some(spec) if !is_folder(spec) || self.which.starts_built_in() => {
                let root = out.clone().unwrap_or_else(|| default_folder(spec, scale));
                let begun = ExperimentFolder::read(&root).ok();
                let plan = specified(spec, scale, begun.as_ref())?;
                self.begin(&root, plan, begun.as_ref())
            }
            // A folder holds its plan: go on with that.
            _ => {
                let begun = ExperimentFolder::read(&self.which.root()?)?;
                self.begin(begun.root(), begun.plan.clone(), Some(&begun))
            }
        }
    }

    /// Stores the plan as the command line adjusts it, with all arms that were `begun`.
    fn begin(
        &self,
        root: &Path,
        plan: Plan,
        begun: Option<&ExperimentFolder>,
    ) -> anyhow::Result<ExperimentFolder> {
        let arms = begun.iter().flat_map(|folder| &folder.plan.arms);
        let names: Vec<String> = arms.map(|arm| arm.name.clone()).collect();
        Ok(ExperimentFolder::begin(root, self.request.adjustments.apply(plan, &names)?)?)
    }
}

/// Runs the experiment; the first table goes to `output`.
pub(super) fn run(
    args: &RunArgs,
    interrupt: &Interrupt,
    output: &mut dyn Write,
) -> anyhow::Result<Status> {
    job::run(&args.request, &args.folder()?, interrupt, output)
}
