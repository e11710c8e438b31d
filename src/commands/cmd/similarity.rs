//! `similarity`: Eq. 3 of the paper for the traces of two scripts, or for two trace files.

use std::io::Write;

use anyhow::Context;

use crate::commands::exit::Status;
use crate::commands::job::similarity::{self as job, SimilarityRequest};
use msf_solvers::solver::process::Interrupt;

/// What `--help` prints below the options.
const EXAMPLES: &str = "\
Examples:
  mulstringfuzz similarity a.smt2 b.smt2 --target z3str3
  mulstringfuzz similarity a.trace b.trace --diff | less";

/// Print the similarity of two scripts' traces (0 to 1), or of two trace files.
#[derive(Clone, Debug, clap::Args)]
#[command(after_help = EXAMPLES)]
pub(crate) struct Arguments {
    #[command(flatten)]
    request: SimilarityRequest,
    /// Print the result as JSON, with the numbers of lines
    #[arg(long)]
    json: bool,
    /// Compare the sets of words in the traces, without digits, as `fuzz --variant niches` does.
    /// The result counts words as lines, but --max-lines counts the lines of the traces
    #[arg(long, conflicts_with = "diff")]
    names: bool,
}

/// Prints the similarity to `output`.
pub(crate) fn run(
    args: &Arguments,
    interrupt: &Interrupt,
    output: &mut dyn Write,
) -> anyhow::Result<Status> {
    let read = if args.names { job::names } else { job::traces };
    let traces = read(&args.request, interrupt)?;
    // The comparison may take hours, and the user who reads that will press Ctrl-C.
    if interrupt.exit_on_next_signal() {
        return Ok(Status::Interrupted);
    }
    traces.print(args.json, output).context("cannot write the result")?;
    Ok(Status::Done)
}
