//! `experiment`: runs of several arms side by side, where they stand, and their tables.

mod run;
mod shows;
mod slurm;
mod status;
mod tables;

use std::io::Write;
use std::path::{Path, PathBuf};
use std::time::SystemTime;

use anyhow::Context;

use crate::commands::exit::Status;
use crate::commands::job::experiment::task;
use crate::experiments::{ExperimentFolder, Plan, built_in, names};
use crate::migrations::{is_planted_without_plan, read_experiment, released_plan};
use msf_solvers::solver::process::Interrupt;
use msf_support::stderr::say;

/// What `--help` prints below the options.
const EXAMPLES: &str = "\
Examples:
  # the paper's Table I, at a scale that only shows that everything works
  mulstringfuzz experiment run table1 --scale smoke
  mulstringfuzz experiment status
  mulstringfuzz experiment tables --format latex";

/// Compare search variants and reproduce the papers' tables.
#[derive(Clone, Debug, clap::Args)]
#[command(after_help = EXAMPLES)]
pub(crate) struct ExperimentArgs {
    /// What to do.
    #[command(subcommand)]
    pub action: Action,
}

/// What to do with an experiment.
#[derive(Clone, Debug, clap::Subcommand)]
pub(crate) enum Action {
    /// Run an experiment, or resume an interrupted one
    #[command(after_help = EXAMPLES)]
    Run(Box<run::RunArgs>),
    /// Show the progress of an experiment
    Status(status::StatusArgs),
    /// Print the tables for the finished runs
    Tables(tables::TablesArgs),
    /// Cancel an experiment's cluster jobs; their recorded results are kept
    Cancel(slurm::CancelArgs),
    /// Run or resume a single run of an experiment that was started
    Task(task::TaskRequest),
    /// Succeed if a script shows a defect; external reducers use this as their test
    #[command(hide = true)]
    Shows(shows::ShowsArgs),
}

/// Where experiments are, unless --out says otherwise.
const HOME: &str = "runs";

/// The scale of a night on one machine.
const DEFAULT_SCALE: &str = "workstation";

/// Which experiment is meant.
#[derive(Clone, Debug, clap::Args)]
pub(crate) struct Which {
    /// A built-in experiment, a specification file, or an experiment's folder.
    #[arg(value_name = "SPEC", help = spec_help())]
    pub spec: Option<PathBuf>,
    /// The scale to use, as named in the specification
    #[arg(long, value_name = "SCALE", default_value = DEFAULT_SCALE)]
    pub scale: String,
    /// The experiment's folder [default: runs/NAME-SCALE]
    #[arg(long, short, value_name = "DIR")]
    pub out: Option<PathBuf>,
}

fn spec_help() -> String {
    format!(
        "A specification file, an experiment's folder, or a built-in experiment: {} [default: the \
         experiment in runs/ that was started last]",
        built_in::names().join(", ")
    )
}

/// Whether `spec` means a folder. One that only has the name of a built-in experiment, such as a
/// user's `storm/`, does not.
fn is_folder(spec: &Path) -> bool {
    spec.is_dir() && (built_in::named(spec).is_none() || spec.join(names::PLAN).is_file())
}

/// Refuses a word that names nothing.
fn check_known(spec: &Path) -> anyhow::Result<()> {
    anyhow::ensure!(
        spec.exists() || built_in::named(spec).is_some(),
        "there is no folder or file {}, and no such built-in experiment ({})",
        spec.display(),
        built_in::names().join(", ")
    );
    Ok(())
}

/// The file of the specification that `spec` means: the user's, else a built-in one.
fn specification(spec: &Path) -> anyhow::Result<PathBuf> {
    check_known(spec)?;
    Ok(match built_in::named(spec) {
        Some(name) if !spec.is_file() => built_in::file(name)?,
        _ => spec.to_owned(),
    })
}

/// The plan of a specification. A folder that a release has `begun` keeps its settings.
fn specified(spec: &Path, scale: &str, begun: Option<&ExperimentFolder>) -> anyhow::Result<Plan> {
    let file = specification(spec)?;
    if let Some(begun) = begun
        && let Some(plan) = released_plan(&file, scale, begun.plan.clone())?
    {
        say!(
            "{} was begun with all operators, and keeps them; a new --out gets the paper's",
            begun.root().display()
        );
        return Ok(plan);
    }
    Ok(Plan::specified(&file, scale)?)
}

impl Which {
    /// Whether a built-in name means that experiment although a folder has its name, because --out
    /// or --scale asks for a plan that no folder holds yet.
    fn starts_built_in(&self) -> bool {
        let is_new = |out: &Path| self.scale != DEFAULT_SCALE || !out.join(names::PLAN).is_file();
        self.spec.as_deref().and_then(built_in::named).is_some()
            && self.out.as_deref().is_some_and(is_new)
    }

    /// The folder of an experiment that was begun.
    fn folder(&self) -> anyhow::Result<ExperimentFolder> {
        Ok(read_experiment(&self.root()?)?)
    }

    fn root(&self) -> anyhow::Result<PathBuf> {
        Ok(match (&self.out, &self.spec) {
            (Some(out), _) => out.clone(),
            (None, Some(spec)) if is_folder(spec) || is_planted_without_plan(spec) => spec.clone(),
            (None, Some(spec)) => {
                let usual = default_folder(spec, &self.scale);
                let at_another_scale =
                    || latest(|folder| default_folder(spec, &folder.plan.scale) == folder.root());
                let is_unsaid = self.scale == DEFAULT_SCALE && !usual.exists();
                let root = is_unsaid.then(at_another_scale).flatten().unwrap_or(usual);
                if !root.exists() {
                    check_known(spec)?;
                }
                root
            }
            (None, None) => latest(|_| true).with_context(|| {
                let names = built_in::names().join(", ");
                format!(
                    "there is no experiment in runs/; name its specification or its folder, or a \
                     built-in one: {names}"
                )
            })?,
        })
    }
}

/// `runs/NAME-SCALE`.
fn default_folder(spec: &Path, scale: &str) -> PathBuf {
    let name = spec.file_stem().unwrap_or_default().to_string_lossy();
    Path::new(HOME).join(format!("{name}-{scale}"))
}

/// Of the experiments in `runs/` that may be meant, the one whose plan was written last. One that
/// cannot be read may be: opening it says why.
fn latest(is_meant: impl Fn(&ExperimentFolder) -> bool) -> Option<PathBuf> {
    let mut found: Option<(SystemTime, PathBuf)> = None;
    for entry in std::fs::read_dir(HOME).into_iter().flatten().flatten() {
        let written =
            std::fs::metadata(entry.path().join(names::PLAN)).and_then(|plan| plan.modified());
        if let Ok(written) = written
            && found.as_ref().is_none_or(|(latest, _)| written > *latest)
            && ExperimentFolder::read(&entry.path()).ok().is_none_or(|folder| is_meant(&folder))
        {
            found = Some((written, entry.path()));
        }
    }
    found.map(|(_, root)| root)
}

/// Does what `args` ask; results go to `output`.
pub(crate) fn run(
    args: &ExperimentArgs,
    interrupt: &Interrupt,
    output: &mut dyn Write,
) -> anyhow::Result<Status> {
    match &args.action {
        Action::Run(args) => run::run(args, interrupt, output),
        Action::Status(args) => status::run(args, output).map(|()| Status::Done),
        Action::Tables(args) => tables::run(args, output).map(|()| Status::Done),
        Action::Cancel(args) => slurm::cancel(args, output).map(|()| Status::Done),
        Action::Task(args) => task::run(args, interrupt),
        Action::Shows(args) => shows::run(args, interrupt).map(|()| Status::Done),
    }
}
