//! What a reduction is asked for.

use std::num::NonZeroUsize;
use std::path::PathBuf;
use std::time::Duration;

use super::Goal;
use crate::defects::reduce::strategy::Strategy;
use msf_smt::smtlib::dialect::Dialect;
use msf_solvers::solver::profile::SolverSpec;
use msf_support::duration::parse_duration;
use msf_support::number::positive;

/// The headings of the options.
const SOLVERS: &str = "Solvers";
const LIMITS: &str = "Limits";
const KEPT: &str = "What else to keep";
const HOW: &str = "How";
pub(crate) const OUTPUT: &str = "Output";

// No doc comment: it would replace the description of the subcommand.
#[derive(Clone, Debug, clap::Args)]
#[expect(clippy::struct_excessive_bools, reason = "each is a flag of the command line")]
pub(crate) struct Request {
    /// The script; - is standard input
    #[arg(value_name = "FILE")]
    pub(crate) file: PathBuf,
    /// The property to keep: `slow` (the target is slow, the reference quick), `result` (both
    /// answers), `crash` (with its message), `invalid-model`, `unstable` (the target answers only
    /// some forms of the script), `memory` (the target takes a gigabyte, the reference a tenth), or
    /// `script:CMD` (CMD FILE ends with the same exit code as for the input)
    #[arg(long, value_name = "PROPERTY")]
    pub(crate) keep: Goal,
    /// The solver under test: "NAME OPTION…", "NAME@VERSION OPTION…", or an executable, "./build/z3
    /// like=NAME"
    #[arg(long, value_name = "SOLVER", default_value = "z3str3", help_heading = SOLVERS)]
    pub(crate) target: SolverSpec,
    /// The reference solver, which the target is compared with [default: cvc4; for `slow` and
    /// `memory`, the first installed solver that is quick, if any is]
    #[arg(long, value_name = "SOLVER", help_heading = SOLVERS)]
    pub(crate) reference: Option<SolverSpec>,
    /// A trusted solver that replaces the reference for `--keep result`; may be repeated. On the
    /// reduced script, all trusted solvers agree on sat or unsat, and the target gives the opposite
    /// answer
    #[arg(long, value_name = "SOLVER", conflicts_with = "reference", help_heading = SOLVERS)]
    pub(crate) trusted: Vec<SolverSpec>,
    /// A file with more solver profiles
    #[arg(long, value_name = "FILE", help_heading = SOLVERS)]
    pub(crate) profiles: Option<PathBuf>,
    /// CPU time within which the target must not answer; for other properties, of each run
    /// [default: 5s; for `crash`, 3s more than the crash takes on FILE]
    #[arg(long, value_name = "TIME", value_parser = parse_duration, help_heading = LIMITS)]
    pub(crate) limit: Option<Duration>,
    /// CPU time within which the reference must answer [default: a tenth of the limit; if it needs
    /// more for FILE, three times that, and at most half the limit]
    #[arg(long, value_name = "TIME", value_parser = parse_duration, help_heading = LIMITS)]
    pub(crate) reference_limit: Option<Duration>,
    /// CPU time within which the target must not answer the reduced script, in three of three runs.
    /// Use at least the limit, or 0s to skip these runs [default: twice the limit]
    #[arg(long, value_name = "TIME", value_parser = parse_duration, help_heading = LIMITS)]
    pub(crate) confirm_limit: Option<Duration>,
    /// Stop after this much elapsed time, with the smallest verified script
    #[arg(long, value_name = "TIME", value_parser = parse_duration, help_heading = LIMITS)]
    pub(crate) budget: Option<Duration>,
    /// Stop after N attempts
    #[arg(
        long,
        value_name = "N",
        default_value_t = u64::MAX,
        hide_default_value = true,
        help_heading = LIMITS
    )]
    pub(crate) max_tests: u64,
    /// Try N random seeds of the target, at each full check and at the end, so that the defect does
    /// not depend on one seed
    #[arg(long, value_name = "N", help_heading = KEPT)]
    pub(crate) seeds: Option<u32>,
    /// The number of --seeds on which the target must stay slow, at most as many as on the input
    /// [default: three quarters]
    #[arg(long, value_name = "K", requires = "seeds", help_heading = KEPT)]
    pub(crate) robust: Option<u32>,
    /// Known defects to avoid: a file of patterns, or a triage or run with learned patterns; may be
    /// repeated. Occurrences in the script are first replaced by fresh variables, and the reduced
    /// script keeps the property without them. A pattern is a define-fun whose parameters stand for
    /// any term; (! x :not-literal) matches only terms with a variable, and (! x :literal) only
    /// terms without
    #[arg(long, value_name = "PATH", help_heading = KEPT)]
    pub(crate) known: Vec<PathBuf>,
    /// Keep the answer (sat or unsat) of the reference, or of the trusted solvers
    #[arg(long, help_heading = KEPT)]
    pub(crate) keep_status: bool,
    /// Accept a script that is slow for any cause, and not only one with the input's curing option,
    /// first bad release and hot function
    #[arg(long, help_heading = KEPT)]
    pub(crate) any_cause: bool,
    /// Keep set-logic
    #[arg(long, help_heading = KEPT)]
    pub(crate) keep_logic: bool,
    /// Keep the names of variables
    #[arg(long, help_heading = KEPT)]
    pub(crate) keep_names: bool,
    /// Accept the reference's sat even if it does not check its model itself
    #[arg(long, help_heading = KEPT)]
    pub(crate) no_model_check: bool,
    /// Another solver that must still answer, such as the last good version, so that the reduced
    /// script still shows the regression
    #[arg(long, value_name = "SOLVER", help_heading = KEPT)]
    pub(crate) good: Option<SolverSpec>,
    /// CPU time within which --good must answer [default: ten times the limit]
    #[arg(
        long,
        value_name = "TIME",
        value_parser = parse_duration,
        requires = "good",
        help_heading = KEPT
    )]
    pub(crate) good_limit: Option<Duration>,
    /// Which simplifications are tried, in which order
    #[arg(long, value_enum, default_value_t, help_heading = HOW)]
    pub(crate) strategy: Strategy,
    /// The random seed of the strategy
    #[arg(long, default_value_t = 0, help_heading = HOW)]
    pub(crate) seed: u64,
    /// Attempts to check at once; the result does not depend on it, except by timing
    #[arg(
        long,
        short,
        value_name = "N",
        default_value = "1",
        value_parser = positive::<NonZeroUsize>,
        help_heading = HOW
    )]
    pub(crate) jobs: NonZeroUsize,
    /// Write the reduced script to this file, which is updated during the reduction [default:
    /// standard output]. After an interrupt, the file holds the smallest verified script; a
    /// smaller, unverified one may be saved beside it with the extension .unsure.smt2
    #[arg(long, short, value_name = "FILE", help_heading = OUTPUT)]
    pub(crate) out: Option<PathBuf>,
    /// The dialect of the result [default: the target's; with script:CMD, the file's]
    #[arg(long, value_name = "DIALECT", help_heading = OUTPUT)]
    pub(crate) dialect: Option<Dialect>,
}
