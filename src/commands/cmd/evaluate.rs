//! `evaluate`: the objectives of given scripts, with the coverage archive empty.

use std::io::Write;
use std::num::NonZeroUsize;
use std::path::PathBuf;
use std::time::Duration;

use anyhow::Context;

use crate::commands::job::evaluate::{self as job, EvaluateRequest};
use msf_solvers::solver::process::Interrupt;
use msf_solvers::solver::profile::SolverSpec;
use msf_support::duration::parse_duration;
use msf_support::failure::AlreadyReported;
use msf_support::number::positive;

/// What `--help` prints below the options.
const EXAMPLES: &str = "\
Examples:
  mulstringfuzz evaluate a.smt2 b.smt2
  # without an instrumented build, as JSON
  mulstringfuzz evaluate benchmarks --target z3@5.4.1 --reference cvc5@1.4.2 --no-coverage --json";

/// Print the objectives of scripts: runtime difference, coverage reward against an empty archive,
/// complexity.
///
/// Times are measured CPU seconds, capped at the limit. A dash (null in JSON) means that the solver
/// refused the script or was killed; the runtime difference then uses a penalty instead of a
/// measured time. After Ctrl-C, the results of the finished scripts are printed.
#[derive(Clone, Debug, clap::Args)]
#[command(after_help = EXAMPLES)]
pub(crate) struct EvaluateArgs {
    /// Scripts, or folders of scripts, searched recursively; - is standard input
    #[arg(value_name = "FILE", required = true)]
    pub files: Vec<PathBuf>,
    /// The solver under test: "NAME OPTION…", "NAME@VERSION OPTION…", or an executable, "./build/z3
    /// like=NAME"
    #[arg(long, value_name = "SOLVER", default_value = "z3str3", help_heading = "Solvers")]
    pub target: SolverSpec,
    /// The reference solver, which the target is compared with
    #[arg(long, value_name = "SOLVER", default_value = "cvc4", help_heading = "Solvers")]
    pub reference: SolverSpec,
    /// The instrumented build of the target [default: NAME-gcov at the target's version]
    #[arg(long, value_name = "SOLVER", conflicts_with = "no_coverage", help_heading = "Solvers")]
    pub instrumented: Option<SolverSpec>,
    /// CPU time of the target and of the reference
    #[arg(
        long,
        value_name = "TIME",
        default_value = "5s",
        value_parser = parse_duration,
        help_heading = "Limits"
    )]
    pub limit: Duration,
    /// CPU time of the run that yields coverage and trace [default: the limit]
    #[arg(long, value_name = "TIME", value_parser = parse_duration, help_heading = "Limits")]
    pub observe_limit: Option<Duration>,
    /// A deterministic resource limit for that run, in the target's own units (Z3: rlimit); 0 for
    /// none [default: what it usually reaches within --observe-limit]
    #[arg(long, value_name = "N", help_heading = "Limits")]
    pub observe_soft_limit: Option<u64>,
    /// Run each FILE once more, without a trace, and write its .gcda files to DIR/NAME, with links
    /// to their .gcno files, for gcov, lcov and gcovr
    #[arg(long, value_name = "DIR", conflicts_with = "no_coverage", help_heading = "Output")]
    pub gcda: Option<PathBuf>,
    /// Run each FILE once more, without a trace, and print how many of the target's lines,
    /// functions and branches the files cover together (with --json, as the last object of the
    /// array)
    #[arg(long, conflicts_with = "no_coverage", help_heading = "Output")]
    pub totals: bool,
    /// Do not measure coverage; no instrumented solver is needed
    #[arg(long)]
    pub no_coverage: bool,
    /// Scripts to evaluate at once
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
    /// Print the result as JSON: one array, one object per file
    #[arg(long, help_heading = "Output")]
    pub json: bool,
}

impl EvaluateArgs {
    fn request(&self) -> EvaluateRequest {
        EvaluateRequest {
            files: self.files.clone(),
            target: self.target.seeded(self.seed),
            reference: self.reference.clone(),
            instrumented: self.instrumented.clone(),
            limit: self.limit,
            observe_limit: self.observe_limit,
            observe_soft_limit: self.observe_soft_limit,
            gcda: self.gcda.clone(),
            totals: self.totals,
            no_coverage: self.no_coverage,
            jobs: self.jobs,
            profiles: self.profiles.clone(),
        }
    }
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
    let evaluated = job::run(&args.request(), interrupt)?;
    // What is finished is told, whatever ends the rest.
    evaluated.print(args.json, output).context("cannot write the result")?;
    let has_failed = evaluated.has_failed();
    evaluated.ended?;
    if has_failed { Err(AlreadyReported.into()) } else { Ok(()) }
}
