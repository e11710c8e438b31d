//! `explain FILE`: why one script is slow for the target, in a solver developer's terms.

use std::io::Write;

use anyhow::Context;

use super::closing::{offer, see};
use crate::commands::job::explain::{self as job, ExplainRequest};
use msf_solvers::solver::process::Interrupt;
use msf_support::offer::Offer;

/// What `--help` prints below the options.
const EXAMPLES: &str = "\
Examples:
  mulstringfuzz explain slow.smt2 --against fast.smt2 --out explained
  mulstringfuzz explain slow.smt2 --target z3@5.4.1 --reference cvc5@1.5.0 --budget 5m";

/// Explain why a script is slow: the functions and lines of the target where the time goes, and how
/// it grows with the lengths of strings, with integers, and with more assertions or arguments.
#[derive(Clone, Debug, clap::Args)]
#[command(after_help = EXAMPLES)]
pub(crate) struct ExplainArgs {
    #[command(flatten)]
    request: ExplainRequest,
    /// Print the result as JSON instead of Markdown
    #[arg(long, help_heading = "Output")]
    json: bool,
}

/// Explains, and prints to `output`.
pub(crate) fn run(
    args: &ExplainArgs,
    interrupt: &Interrupt,
    output: &mut dyn Write,
) -> anyhow::Result<()> {
    let request = &args.request;
    let explained = job::explained(request, interrupt)?;
    let printed =
        if args.json { explained.json()? } else { explained.markdown(request.out.is_some()) };
    output.write_all(printed.as_bytes()).context("cannot write the result")?;
    if let Some(out) = &request.out {
        see([job::EXPLANATION, crate::defects::explain::FLAME_GRAPH, "growth.svg"]
            .map(|name| out.join(name)));
        let triage = Offer::of_runs("triage", request.limit, request.profiles.as_deref())
            .on([&request.file]);
        let reference = Some(&request.reference).filter(|it| **it != request.target);
        let target = request.seeded_target();
        offer(&triage.with("--target", [&target]).with("--reference", reference));
    }
    Ok(())
}
