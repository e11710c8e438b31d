//! The released `SimilarityArgs`: the arguments of `similarity` without `--names`.

use std::io::Write;
use std::num::NonZeroUsize;
use std::path::PathBuf;
use std::time::Duration;

use clap::error::ErrorKind;

use super::parse_as;
use crate::commands::cmd::similarity::Arguments;
use crate::commands::exit::Status;
use crate::compat::convert;
use crate::solvers::solver::process::Interrupt;
use crate::solvers::solver::profile::SolverSpec;

/// The arguments of `similarity`.
#[derive(Clone, Debug)]
#[expect(missing_docs, reason = "each is the option of its name in `similarity --help`")]
pub struct SimilarityArgs {
    pub first: PathBuf,
    pub second: PathBuf,
    pub target: SolverSpec,
    pub limit: Duration,
    pub jobs: NonZeroUsize,
    pub ids: bool,
    pub seed: Option<u32>,
    pub profiles: Option<PathBuf>,
    pub max_lines: Option<u64>,
    pub diff: bool,
    pub json: bool,
}

/// Builds one of the two types from the other's fields of the same names, and from further ones.
macro_rules! from_shared_fields {
    ($to:ident, $from:expr, $($further:tt)*) => {
        convert!($to, $from, [
            first, second, target, limit, jobs, ids, seed, profiles, max_lines, diff, json
        ], $($further)*)
    };
}

impl From<SimilarityArgs> for Arguments {
    fn from(it: SimilarityArgs) -> Self {
        from_shared_fields!(Arguments, it, names: false)
    }
}

fn released(it: Arguments) -> Result<SimilarityArgs, clap::Error> {
    if it.names {
        let why = "SimilarityArgs cannot hold --names: use CommandLine\n";
        return Err(clap::Error::raw(ErrorKind::UnknownArgument, why));
    }
    Ok(from_shared_fields!(SimilarityArgs, it,))
}

parse_as!(SimilarityArgs, Arguments, released);

/// Prints the similarity to `output`.
///
/// # Errors
/// When a file cannot be read, the two are of different kinds, the solver is missing or writes no
/// traces, or the user interrupts.
pub fn run(
    args: &SimilarityArgs,
    interrupt: &Interrupt,
    output: &mut dyn Write,
) -> anyhow::Result<Status> {
    Arguments::from(args.clone()).run(interrupt, output)
}
