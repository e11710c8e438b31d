//! The released `Keep`, `ReduceArgs` and `ReduceRequest`: reductions that keep neither instability
//! nor the use of memory.

use std::io::Write;
use std::num::NonZeroUsize;
use std::path::PathBuf;
use std::str::FromStr;
use std::time::Duration;

use clap::error::ErrorKind;

use super::parse_as;
use crate::commands::cmd::reduce::{self as cmd, Arguments};
use crate::commands::exit::Status;
use crate::commands::job::reduce::{self as job, Goal, GoodVersion, Reduced, Request};
use crate::commands::job::reference::default_reference;
use crate::compat::convert;
use crate::defects::reduce::property::Keeps;
use crate::defects::reduce::strategy::Strategy;
use crate::smt::smtlib::dialect::Dialect;
use crate::solvers::solver::process::Interrupt;
use crate::solvers::solver::profile::SolverSpec;

/// A property by its name.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Keep {
    /// `slow`
    Slow,
    /// `result`, `crash`, `invalid-model`
    Answer(Keeps),
    /// `script:CMD`
    Script(String),
}

fn keep_of(goal: Goal) -> Result<Keep, String> {
    match goal {
        Goal::Slow => Ok(Keep::Slow),
        Goal::Answer(keeps) => Ok(Keep::Answer(keeps)),
        Goal::Script(command) => Ok(Keep::Script(command)),
        Goal::Unstable | Goal::Memory => {
            Err("Keep cannot hold unstable or memory: use CommandLine".to_owned())
        }
    }
}

impl From<Keep> for Goal {
    fn from(keep: Keep) -> Self {
        match keep {
            Keep::Slow => Goal::Slow,
            Keep::Answer(keeps) => Goal::Answer(keeps),
            Keep::Script(command) => Goal::Script(command),
        }
    }
}

impl FromStr for Keep {
    type Err = String;

    fn from_str(text: &str) -> Result<Self, Self::Err> {
        keep_of(text.parse()?)
    }
}

/// The arguments of `reduce`.
#[derive(Clone, Debug)]
#[expect(clippy::struct_excessive_bools, reason = "each is a flag of the command line")]
#[expect(missing_docs, reason = "each is the option of its name in `reduce --help`")]
pub struct ReduceArgs {
    pub file: PathBuf,
    pub keep: Keep,
    pub target: SolverSpec,
    pub reference: SolverSpec,
    pub trusted: Vec<SolverSpec>,
    pub profiles: Option<PathBuf>,
    pub limit: Option<Duration>,
    pub reference_limit: Option<Duration>,
    pub confirm_limit: Option<Duration>,
    pub max_tests: u64,
    pub seeds: Option<u32>,
    pub robust: Option<u32>,
    pub known: Vec<PathBuf>,
    pub keep_status: bool,
    pub keep_logic: bool,
    pub keep_names: bool,
    pub no_model_check: bool,
    pub strategy: Strategy,
    pub seed: u64,
    pub jobs: NonZeroUsize,
    pub out: Option<PathBuf>,
    pub dialect: Option<Dialect>,
    pub json: bool,
}

/// What a reduction is asked for.
#[derive(Clone, Debug)]
#[expect(clippy::struct_excessive_bools, reason = "each is a flag of the command line")]
#[expect(missing_docs, reason = "each is the option of its name in `reduce --help`")]
pub struct ReduceRequest {
    pub file: PathBuf,
    pub keep: Keep,
    pub target: SolverSpec,
    pub reference: SolverSpec,
    pub trusted: Vec<SolverSpec>,
    pub profiles: Option<PathBuf>,
    pub limit: Option<Duration>,
    pub reference_limit: Option<Duration>,
    pub confirm_limit: Option<Duration>,
    pub max_tests: u64,
    pub seeds: Option<u32>,
    pub robust: Option<u32>,
    pub known: Vec<PathBuf>,
    pub keep_status: bool,
    pub keep_logic: bool,
    pub keep_names: bool,
    pub no_model_check: bool,
    pub strategy: Strategy,
    pub seed: u64,
    pub jobs: NonZeroUsize,
    pub out: Option<PathBuf>,
    pub dialect: Option<Dialect>,
}

/// Builds one of these types from another's fields of the same names, and from further ones.
macro_rules! from_shared_fields {
    ($to:ident, $from:expr, $($further:tt)*) => {
        convert!($to, $from, [
            file, target, trusted, profiles, limit, reference_limit, confirm_limit,
            max_tests, seeds, robust, known, keep_status, keep_logic, keep_names, no_model_check,
            strategy, seed, jobs, out, dialect
        ], $($further)*)
    };
}

impl From<ReduceArgs> for Arguments {
    fn from(it: ReduceArgs) -> Self {
        let keep = Goal::from(it.keep);
        let request =
            from_shared_fields!(Request, it, keep, reference: Some(it.reference), budget: None);
        Arguments { request, json: it.json }
    }
}

fn released(arguments: Arguments) -> Result<ReduceArgs, clap::Error> {
    let Arguments { request, json } = arguments;
    if request.budget.is_some() {
        let why = "ReduceArgs cannot hold --budget: use CommandLine\n";
        return Err(clap::Error::raw(ErrorKind::UnknownArgument, why));
    }

    let keep = keep_of(request.keep)
        .map_err(|why| clap::Error::raw(ErrorKind::ValueValidation, format!("{why}\n")))?;
    let reference = request.reference.unwrap_or_else(default_reference);
    Ok(from_shared_fields!(ReduceArgs, request, keep, reference, json))
}

parse_as!(ReduceArgs, Arguments, released);

/// Reduces the file, and prints the result, unless it goes to a file.
///
/// # Errors
/// A file that cannot be read or lacks the property, a solver that is missing, a result that cannot
/// be written.
pub fn run(
    args: &ReduceArgs,
    interrupt: &Interrupt,
    output: &mut dyn Write,
) -> anyhow::Result<Status> {
    cmd::run(&Arguments::from(args.clone()), &GoodVersion::default(), interrupt, output)
}

/// Reduces the file.
///
/// # Errors
/// A file that cannot be read or lacks the property, a solver that is missing, a result that cannot
/// be written.
pub fn run_request(args: &ReduceRequest, interrupt: &Interrupt) -> anyhow::Result<Reduced> {
    let args = args.clone();
    let keep = Goal::from(args.keep);
    let request =
        from_shared_fields!(Request, args, keep, reference: Some(args.reference), budget: None);
    job::run(&request, &GoodVersion::default(), interrupt)
}
