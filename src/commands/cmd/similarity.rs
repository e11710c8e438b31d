//! `similarity`: Eq. 3 of the paper for the traces of two scripts, or for two trace files.

use std::io::Write;
use std::num::NonZeroUsize;
use std::path::PathBuf;
use std::time::Duration;

use anyhow::Context;

use crate::commands::exit::Status;
use crate::commands::job::similarity::{self as job, SimilarityRequest};
use crate::solvers::solver::process::Interrupt;
use crate::solvers::solver::profile::SolverSpec;
use crate::support::duration::parse_duration;
use crate::support::number::positive;

/// What `--help` prints below the options.
const EXAMPLES: &str = "\
Examples:
  mulstringfuzz similarity a.smt2 b.smt2 --target z3str3
  mulstringfuzz similarity a.trace b.trace --diff | less";

/// Print the similarity of two scripts' traces (0 to 1), or of two trace files.
#[derive(Clone, Debug, clap::Args)]
#[command(after_help = EXAMPLES)]
pub struct SimilarityArgs {
    /// A script, or a trace log; - is standard input
    #[arg(value_name = "A")]
    pub first: PathBuf,
    /// A second script or trace log, of the same kind as the first
    #[arg(value_name = "B")]
    pub second: PathBuf,
    /// The solver whose traces are compared: "NAME OPTION…", "NAME@VERSION OPTION…", or the path of
    /// an executable, "./build/z3 [like=NAME]"
    #[arg(long, value_name = "SOLVER", default_value = "z3str3")]
    pub target: SolverSpec,
    /// CPU time of each solver run
    #[arg(long, value_name = "TIME", default_value = "5s", value_parser = parse_duration)]
    pub limit: Duration,
    /// Scripts to run at once; --diff runs one at a time
    #[arg(
        long,
        short,
        value_name = "N",
        default_value = "1",
        value_parser = positive::<NonZeroUsize>
    )]
    pub jobs: NonZeroUsize,
    /// Ignore the numbers in identifiers when comparing lines
    #[arg(long)]
    pub ids: bool,
    /// The random seed of the target [default: its own]
    #[arg(long, value_name = "N")]
    pub seed: Option<u32>,
    /// A file with more solver profiles
    #[arg(long, value_name = "FILE")]
    pub profiles: Option<PathBuf>,
    /// Compare the first N lines of each trace only
    #[arg(long, value_name = "N", value_parser = clap::value_parser!(u64).range(1..))]
    pub max_lines: Option<u64>,
    /// Print both traces side by side, with common lines marked (`=`), as wide as the terminal
    #[arg(long, conflicts_with = "json")]
    pub diff: bool,
    /// Print the result as JSON, with the numbers of lines
    #[arg(long)]
    pub json: bool,
}

/// [`SimilarityArgs`] is released, so it cannot get further fields.
#[derive(Clone, Debug, clap::Args)]
pub(crate) struct AllArgs {
    #[command(flatten)]
    released: SimilarityArgs,
    /// Compare the sets of words in the traces, without digits, as `fuzz --variant niches` does.
    /// Each word counts as a line
    #[arg(long, conflicts_with = "diff")]
    names: bool,
}

impl AllArgs {
    pub(crate) fn run(
        &self,
        interrupt: &Interrupt,
        output: &mut dyn Write,
    ) -> anyhow::Result<Status> {
        let read = if self.names { job::names } else { job::traces };
        let traces = read(&self.released.request(), interrupt)?;
        // The comparison may take hours, and the user who reads that will press Ctrl-C.
        if interrupt.exit_on_next_signal() {
            return Ok(Status::Interrupted);
        }
        traces.compare().print(self.released.json, output).context("cannot write the result")?;
        Ok(Status::Done)
    }
}

impl SimilarityArgs {
    fn request(&self) -> SimilarityRequest {
        SimilarityRequest {
            first: self.first.clone(),
            second: self.second.clone(),
            target: self.target.seeded(self.seed),
            limit: self.limit,
            ids: self.ids,
            profiles: self.profiles.clone(),
            max_lines: self.max_lines,
            diff: self.diff,
            at_once: self.jobs.get() > 1,
        }
    }
}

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
    AllArgs { released: args.clone(), names: false }.run(interrupt, output)
}
