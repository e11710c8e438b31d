//! `eval FILE --model M`: what a script's assertions are under a model, without a solver.

use std::io::Write;

use crate::commands::job::eval::{self as job, EvalRequest};

/// What `--help` prints below the options.
const EXAMPLES: &str = "\
Examples:
  z3 a.smt2 | mulstringfuzz eval a.smt2 --model -
  mulstringfuzz eval a.smt2 --model a.model -v   # which atoms decide it, and their values";

/// Evaluate a script's assertions under a model: true, false, free (the standard leaves the value
/// open), or unknown.
#[derive(Debug, clap::Args)]
#[command(after_help = EXAMPLES)]
pub(crate) struct Args {
    #[command(flatten)]
    request: EvalRequest,
}

/// Evaluates the assertions of a file.
pub(crate) fn run(args: &Args, verbose: u8, out: &mut dyn Write) -> anyhow::Result<()> {
    let request = &args.request;
    let report = match &request.model {
        Some(model) if !request.search => job::run(request, model, verbose > 0)?,
        _ => job::search(&request.file, &request.theory)?,
    };
    Ok(out.write_all(&report)?)
}
