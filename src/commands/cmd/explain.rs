//! `explain FILE`: why one script is slow for the target, in a solver developer's terms.

use std::io::Write;
use std::num::NonZeroUsize;
use std::path::PathBuf;
use std::time::Duration;

use anyhow::Context;

use super::closing::{offer, see};
use crate::commands::job::explain::{self as job, ExplainRequest};
use msf_solvers::solver::process::Interrupt;
use msf_solvers::solver::profile::SolverSpec;
use msf_support::duration::parse_duration;
use msf_support::number::positive;
use msf_support::offer::Offer;

/// What `--help` prints below the options.
const EXAMPLES: &str = "\
Examples:
  mulstringfuzz explain slow.smt2 --against fast.smt2 --out explained
  mulstringfuzz explain slow.smt2 --target z3@5.4.1 --reference cvc5@1.4.2 --budget 5m";

/// Explain why a script is slow: the functions and lines of the target where the time goes, and how
/// it grows with the lengths of strings, with integers, and with more assertions or arguments.
#[derive(Clone, Debug, clap::Args)]
#[command(after_help = EXAMPLES)]
pub(crate) struct ExplainArgs {
    /// The script that is slow for the target
    #[arg(value_name = "FILE")]
    pub file: PathBuf,
    /// The solver that is slow: "NAME OPTION…", "NAME@VERSION OPTION…", or an executable,
    /// "./build/z3 like=NAME"
    #[arg(long, value_name = "SOLVER", default_value = "z3str3", help_heading = "Solvers")]
    pub target: SolverSpec,
    /// The solver that is fast
    #[arg(long, value_name = "SOLVER", default_value = "cvc4", help_heading = "Solvers")]
    pub reference: SolverSpec,
    /// A similar script that is fast for the target; its counts are the baseline [default: none]
    #[arg(long, value_name = "FILE")]
    pub against: Option<PathBuf>,
    /// The instrumented build of the target [default: NAME-gcov at the target's version, if it is
    /// installed]
    #[arg(long, value_name = "SOLVER", help_heading = "Solvers")]
    pub instrumented: Option<SolverSpec>,
    /// CPU time of each solver run on FILE and on its scaled copies
    #[arg(
        long,
        value_name = "TIME",
        default_value = "5s",
        value_parser = parse_duration,
        help_heading = "Limits"
    )]
    pub limit: Duration,
    /// CPU time of each solver run that counts lines
    #[arg(
        long,
        value_name = "TIME",
        default_value = "5s",
        value_parser = parse_duration,
        help_heading = "Limits"
    )]
    pub observe_limit: Duration,
    /// A resource limit for those runs, in the target's own units (Z3: rlimit). It makes counts
    /// repeatable, but may end a run early; 0 for none
    #[arg(long, value_name = "N", default_value_t = 0, help_heading = "Limits")]
    pub observe_soft_limit: u64,
    /// CPU time of all solver runs together
    #[arg(
        long,
        value_name = "TIME",
        default_value = "60s",
        value_parser = parse_duration,
        help_heading = "Limits"
    )]
    pub budget: Duration,
    /// Dimensions to measure at once
    #[arg(
        long,
        short,
        value_name = "N",
        default_value = "1",
        value_parser = positive::<NonZeroUsize>,
        help_heading = "Limits"
    )]
    pub jobs: NonZeroUsize,
    /// The random seed of the target [default: its own]
    #[arg(long, value_name = "N", help_heading = "Solvers")]
    pub seed: Option<u32>,
    /// A file with more solver profiles
    #[arg(long, value_name = "FILE", help_heading = "Solvers")]
    pub profiles: Option<PathBuf>,
    /// Write explanation.md, flamegraph.svg, growth.svg and growth.csv to this folder
    #[arg(long, short, value_name = "DIR", help_heading = "Output")]
    pub out: Option<PathBuf>,
    /// Print the result as JSON instead of Markdown
    #[arg(long, help_heading = "Output")]
    pub json: bool,
}

impl ExplainArgs {
    fn request(&self) -> ExplainRequest {
        ExplainRequest {
            file: self.file.clone(),
            target: self.target.seeded(self.seed),
            reference: self.reference.clone(),
            against: self.against.clone(),
            instrumented: self.instrumented.clone(),
            limit: self.limit,
            observe_limit: self.observe_limit,
            observe_soft_limit: self.observe_soft_limit,
            budget: self.budget,
            jobs: self.jobs,
            profiles: self.profiles.clone(),
            out: self.out.clone(),
        }
    }
}

/// Explains, and prints to `output`.
///
/// # Errors
/// When a file is not a sound script or the target does not take it, a solver is missing, a result
/// cannot be written, or the user interrupts.
pub(crate) fn run(
    args: &ExplainArgs,
    interrupt: &Interrupt,
    output: &mut dyn Write,
) -> anyhow::Result<()> {
    let request = args.request();
    let explained = job::explained(&request, interrupt)?;
    let printed =
        if args.json { explained.json()? } else { explained.markdown(args.out.is_some()) };
    output.write_all(printed.as_bytes()).context("cannot write the result")?;
    if let Some(out) = &args.out {
        see([job::EXPLANATION, crate::defects::explain::FLAME_GRAPH, "growth.svg"]
            .map(|name| out.join(name)));
        let triage =
            Offer::of_runs("triage", args.limit, args.profiles.as_deref()).on([&args.file]);
        let reference = Some(&args.reference).filter(|it| **it != args.target);
        offer(&triage.with("--target", [&request.target]).with("--reference", reference));
    }
    Ok(())
}
