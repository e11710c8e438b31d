//! `similarity`: Eq. 3 of the paper for the traces of two scripts, or for two trace files.

use std::io::Write;
use std::num::NonZeroUsize;
use std::path::PathBuf;
use std::time::Duration;

use anyhow::Context;

use crate::commands::exit::Status;
use crate::commands::job::similarity::{self as job, SimilarityRequest};
use msf_solvers::solver::process::Interrupt;
use msf_solvers::solver::profile::SolverSpec;
use msf_support::duration::parse_duration;
use msf_support::number::positive;

/// What `--help` prints below the options.
const EXAMPLES: &str = "\
Examples:
  mulstringfuzz similarity a.smt2 b.smt2 --target z3str3
  mulstringfuzz similarity a.trace b.trace --diff | less";

/// Print the similarity of two scripts' traces (0 to 1), or of two trace files.
#[derive(Clone, Debug, clap::Args)]
#[command(after_help = EXAMPLES)]
#[expect(clippy::struct_excessive_bools, reason = "each is a flag of the command line")]
pub(crate) struct Arguments {
    /// A script, or a trace log; - is standard input
    #[arg(value_name = "A")]
    pub(crate) first: PathBuf,
    /// A second script or trace log, of the same kind as the first
    #[arg(value_name = "B")]
    pub(crate) second: PathBuf,
    /// The solver whose traces are compared: "NAME OPTION…", "NAME@VERSION OPTION…", or the path of
    /// an executable, "./build/z3 [like=NAME]"
    #[arg(long, value_name = "SOLVER", default_value = "z3str3")]
    pub(crate) target: SolverSpec,
    /// CPU time of each solver run
    #[arg(long, value_name = "TIME", default_value = "5s", value_parser = parse_duration)]
    pub(crate) limit: Duration,
    /// Scripts to run at once; --diff runs one at a time
    #[arg(
        long,
        short,
        value_name = "N",
        default_value = "1",
        value_parser = positive::<NonZeroUsize>
    )]
    pub(crate) jobs: NonZeroUsize,
    /// Ignore the numbers in identifiers when comparing lines
    #[arg(long)]
    pub(crate) ids: bool,
    /// The random seed of the target [default: its own]
    #[arg(long, value_name = "N")]
    pub(crate) seed: Option<u32>,
    /// A file with more solver profiles
    #[arg(long, value_name = "FILE")]
    pub(crate) profiles: Option<PathBuf>,
    /// Compare the first N lines of each trace only
    #[arg(long, value_name = "N", value_parser = clap::value_parser!(u64).range(1..))]
    pub(crate) max_lines: Option<u64>,
    /// Print both traces side by side, with common lines marked (`=`), as wide as the terminal
    #[arg(long, conflicts_with = "json")]
    pub(crate) diff: bool,
    /// Print the result as JSON, with the numbers of lines
    #[arg(long)]
    pub(crate) json: bool,
    /// Compare the sets of words in the traces, without digits, as `fuzz --variant niches` does.
    /// The result counts words as lines, but --max-lines counts the lines of the traces
    #[arg(long, conflicts_with = "diff")]
    pub(crate) names: bool,
}

impl Arguments {
    /// Prints the similarity to `output`.
    pub(crate) fn run(
        &self,
        interrupt: &Interrupt,
        output: &mut dyn Write,
    ) -> anyhow::Result<Status> {
        let read = if self.names { job::names } else { job::traces };
        let traces = read(&self.request(), interrupt)?;
        // The comparison may take hours, and the user who reads that will press Ctrl-C.
        if interrupt.exit_on_next_signal() {
            return Ok(Status::Interrupted);
        }
        traces.compare().print(self.json, output).context("cannot write the result")?;
        Ok(Status::Done)
    }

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
