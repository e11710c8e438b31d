//! `experiment run`: makes the folder, runs what is not finished, writes the tables.

use std::io::Write;
use std::num::NonZeroUsize;
use std::path::{Path, PathBuf};
use std::time::Duration;

use super::slurm::SlurmArgs;
use super::{Which, default_folder, is_folder, specified};
use crate::commands::exit::Status;
use crate::commands::job::experiment::run::{self as job, RunRequest};
use crate::experiments::{Adjustments, ExperimentFolder, Plan};
use msf_solvers::solver::process::Interrupt;
use msf_support::duration::parse_duration;
use msf_support::number::positive;

/// Where runs are made.
#[derive(Clone, Copy, Debug, PartialEq, Eq, clap::ValueEnum)]
enum Engine {
    /// On this machine's cores
    Local,
    /// On a cluster, as Slurm jobs
    Slurm,
}

/// Run an experiment, or resume an interrupted one.
#[derive(Clone, Debug, clap::Args)]
pub(crate) struct RunArgs {
    #[command(flatten)]
    which: Which,
    /// Where to run
    #[arg(long, value_name = "ENGINE", default_value = "local")]
    engine: Engine,
    /// Runs at once on this machine, one core each [default: all cores]
    #[arg(long, short, value_name = "N", value_parser = positive::<NonZeroUsize>)]
    jobs: Option<NonZeroUsize>,
    /// Arms of the specification to run, separated by commas. The baseline is always run, and so
    /// are arms that were started earlier [default: all]
    #[arg(long, value_name = "NAMES", value_delimiter = ',')]
    arms: Vec<String>,
    /// Runs per arm; overrides the scale. More can be added later
    #[arg(long, value_name = "N")]
    repeats: Option<u32>,
    /// The solver under test; overrides the specification
    #[arg(long, value_name = "SOLVER")]
    target: Option<String>,
    /// The reference solver; overrides the specification
    #[arg(long, value_name = "SOLVER")]
    reference: Option<String>,
    /// The instrumented build of the target, or the solver whose coverage is measured; overrides
    /// the specification
    #[arg(long, value_name = "SOLVER")]
    instrumented: Option<String>,
    /// Seed scripts, or folders of them, for a coverage experiment; overrides the specification
    #[arg(long, short = 'i', value_name = "PATH", num_args = 1..)]
    seeds: Option<Vec<PathBuf>>,
    /// CPU time limit of each solver run in a search, hunt or coverage measurement; overrides the
    /// scale
    #[arg(long, value_name = "TIME", value_parser = parse_duration)]
    limit: Option<Duration>,
    /// Solver CPU time for each run; overrides the scale
    #[arg(long, value_name = "TIME", value_parser = parse_duration)]
    solver_budget: Option<Duration>,
    /// The random seed of the first repeat; overrides the specification
    #[arg(long, value_name = "N")]
    seed: Option<u64>,
    /// A file with more solver profiles
    #[arg(long, value_name = "FILE")]
    profiles: Option<PathBuf>,
    /// Print the first table as JSON
    #[arg(long)]
    json: bool,
    #[command(flatten)]
    slurm: SlurmArgs,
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
        Ok(ExperimentFolder::begin(root, self.adjustments().apply(plan, &names)?)?)
    }

    /// What the command line says of the plan.
    fn adjustments(&self) -> Adjustments {
        Adjustments {
            target: self.target.clone(),
            reference: self.reference.clone(),
            instrumented: self.instrumented.clone(),
            seeds: self.seeds.clone(),
            limit: self.limit,
            solver_budget: self.solver_budget,
            arms: self.arms.clone(),
            repeats: self.repeats,
            seed: self.seed,
        }
    }

    fn request(&self) -> RunRequest {
        let engine = match self.engine {
            Engine::Local => job::Engine::Local { jobs: self.jobs },
            Engine::Slurm => {
                job::Engine::Slurm { options: self.slurm.options(), wait: self.slurm.wait }
            }
        };
        RunRequest { engine, profiles: self.profiles.clone(), json: self.json }
    }
}

/// Runs the experiment; the first table goes to `output`.
pub(super) fn run(
    args: &RunArgs,
    interrupt: &Interrupt,
    output: &mut dyn Write,
) -> anyhow::Result<Status> {
    job::run(&args.request(), &args.folder()?, interrupt, output)
}
