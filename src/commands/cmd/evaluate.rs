//! `evaluate`: the objectives of given scripts, with the coverage archive empty.

use std::io::Write;

use anyhow::Context;

use crate::commands::job::evaluate::{self as job, EvaluateRequest};
use msf_solvers::solver::process::Interrupt;
use msf_support::failure::AlreadyReported;

/// What `--help` prints below the options.
const EXAMPLES: &str = "\
Examples:
  mulstringfuzz evaluate a.smt2 b.smt2
  # without an instrumented build, as JSON
  mulstringfuzz evaluate benchmarks --target z3@5.4.1 --reference cvc5@1.5.0 --no-coverage --json";

/// Print the objectives of scripts: runtime difference, coverage reward against an empty archive,
/// complexity.
///
/// Times are measured CPU seconds, capped at the limit. A dash (null in JSON) means that the solver
/// refused the script or was killed; the runtime difference then uses a penalty instead of a
/// measured time. After Ctrl-C, the results of the finished scripts are printed.
#[derive(Clone, Debug, clap::Args)]
#[command(after_help = EXAMPLES)]
pub(crate) struct EvaluateArgs {
    #[command(flatten)]
    request: EvaluateRequest,
    /// Print the result as JSON: one array, one object per file
    #[arg(long, help_heading = "Output")]
    json: bool,
}

/// Prints to `output` the objectives of each file, in the order in which they are named. One that
/// is no sound script keeps none of the others from being evaluated.
///
/// # Errors
/// When some file is not a sound script (at the end), a solver is missing, or the user interrupts
/// (after what is finished is printed).
pub(crate) fn run(
    args: &EvaluateArgs,
    interrupt: &Interrupt,
    output: &mut dyn Write,
) -> anyhow::Result<()> {
    let evaluated = job::run(&args.request, interrupt)?;
    // What is finished is told, whatever ends the rest.
    evaluated.print(args.json, output).context("cannot write the result")?;
    let has_failed = evaluated.has_failed();
    evaluated.ended?;
    if has_failed { Err(AlreadyReported.into()) } else { Ok(()) }
}
