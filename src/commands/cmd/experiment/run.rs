//! `experiment run`: makes the folder, runs what is not finished, writes the tables.

use std::io::Write;
use std::num::NonZeroUsize;
use std::path::{Path, PathBuf};
use std::time::Duration;

use super::slurm::SlurmArgs;
use super::{Which, default_folder, is_folder, specification};
use crate::commands::exit::Status;
use crate::commands::job::experiment::planted;
use crate::commands::job::experiment::run::{self as job, RunRequest};
use crate::experiments::planted::{Planted, comparison, table};
use crate::experiments::{Adjustments, ExperimentFolder, Spec};
use crate::solvers::solver::process::Interrupt;
use crate::support::duration::parse_duration;
use crate::support::number::positive;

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
pub struct RunArgs {
    #[command(flatten)]
    which: Which,
    /// Where to run
    #[arg(long, value_name = "ENGINE", default_value = "local")]
    engine: Engine,
    /// Runs at once on this machine, one core each [default: all cores]
    #[arg(long, short, value_name = "N", value_parser = positive::<NonZeroUsize>)]
    jobs: Option<NonZeroUsize>,
    /// Arms of the specification to run, separated by commas. The baseline is always run, and so are arms that were
    /// started earlier [default: all]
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
    /// The instrumented build of the target, or the solver whose coverage is measured; overrides the specification
    #[arg(long, value_name = "SOLVER")]
    instrumented: Option<String>,
    /// Seed scripts, or folders of them, for a coverage experiment; overrides the specification
    #[arg(long, short = 'i', value_name = "PATH", num_args = 1..)]
    seeds: Option<Vec<PathBuf>>,
    /// CPU time limit of each solver run in a search, hunt or coverage measurement; overrides the scale
    #[arg(long, value_name = "TIME", value_parser = parse_duration)]
    limit: Option<Duration>,
    /// Solver CPU time for each run; overrides the scale
    #[arg(long, value_name = "TIME", value_parser = parse_duration)]
    solver_budget: Option<Duration>,
    /// The master seed of the first repeat; overrides the specification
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
        let (root, plan) = match spec {
            Some(spec) if !is_folder(spec) => {
                let root = out.clone().unwrap_or_else(|| default_folder(spec, scale));
                (root, Spec::read(&specification(spec)?)?.plan(scale)?)
            }
            // A folder holds its plan: go on with that.
            _ => {
                let folder = self.which.folder()?;
                (folder.root().to_owned(), folder.plan().clone())
            }
        };
        let mut adjustments = self.adjustments();
        if !self.arms.is_empty()
            && let Ok(begun) = ExperimentFolder::open(&root)
        {
            // A folder never loses an arm.
            adjustments.arms.extend(begun.plan().arms.iter().map(|arm| arm.name.clone()));
        }
        Ok(ExperimentFolder::create(&root, adjustments.applied(plan)?)?)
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

    /// Runs an experiment with plants, and returns its table.
    fn run_planted(&self, spec: &Planted, named: &Path, interrupt: &Interrupt) -> anyhow::Result<String> {
        let Self { reference, instrumented, seeds, limit, solver_budget, repeats, profiles, .. } = self;
        let is_plain = matches!((reference, instrumented, seeds), (None, None, None))
            && matches!((limit, solver_budget, profiles, self.engine), (None, None, None, Engine::Local));
        anyhow::ensure!(
            is_plain,
            "an experiment with plants takes only --scale, --out, --jobs, --arms, --target, --seed, --repeats and --json"
        );
        let mut scale = spec.scale(&self.which.scale)?.clone();
        (scale.solver, scale.seed) = (self.target.clone().unwrap_or(scale.solver), self.seed.unwrap_or(scale.seed));
        if !self.arms.is_empty() {
            scale.arms.clone_from(&self.arms);
        }
        let root = self.which.out.clone().unwrap_or_else(|| default_folder(named, &self.which.scale));
        let place = (root.as_path(), self.jobs.map_or(0, NonZeroUsize::get));
        scale.repeats = repeats.or(scale.repeats);
        if !scale.searches.is_empty() {
            let all = planted::comparison::run(spec, &scale, place, interrupt)?;
            return Ok(if self.json {
                serde_json::to_string_pretty(&all)? + "\n"
            } else {
                comparison::table(&all, scale.budget.as_secs_f64())
            });
        }
        anyhow::ensure!(
            scale.repeats.is_none() && scale.reference.is_none(),
            "repeats and a reference need a scale with searches"
        );
        let scores = planted::run(spec, &scale, place, interrupt)?;
        Ok(if self.json { serde_json::to_string_pretty(&scores)? + "\n" } else { table(&scores) })
    }

    fn request(&self) -> RunRequest {
        let engine = match self.engine {
            Engine::Local => job::Engine::Local { jobs: self.jobs },
            Engine::Slurm => job::Engine::Slurm { options: self.slurm.options(), wait: self.slurm.wait },
        };
        RunRequest { engine, profiles: self.profiles.clone(), json: self.json }
    }
}

/// Runs the experiment; the first table goes to `output`.
pub(super) fn run(args: &RunArgs, interrupt: &Interrupt, output: &mut dyn Write) -> anyhow::Result<Status> {
    if let Some(named) = args.which.spec.as_ref().filter(|spec| !is_folder(spec))
        && let Some(spec) = Planted::read(&specification(named)?)?
    {
        output.write_all(args.run_planted(&spec, named, interrupt)?.as_bytes())?;
        return Ok(Status::Done);
    }
    job::run(&args.request(), &args.folder()?, interrupt, output)
}
