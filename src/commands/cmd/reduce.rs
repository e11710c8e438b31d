//! `reduce`: a small script that keeps what is wrong with a large one.

use std::io::Write;
use std::num::NonZeroUsize;
use std::path::PathBuf;
use std::time::Duration;

use super::closing::{Next, see};
use crate::commands::exit::Status;
pub use crate::commands::job::reduce::Keep;
use crate::commands::job::reduce::{self as job, GoodVersion, Later, ReduceRequest};
use crate::defects::reduce::strategy::Strategy;
use crate::smt::smtlib::dialect::Dialect;
use crate::solvers::solver::process::Interrupt;
use crate::solvers::solver::profile::SolverSpec;
use crate::support::duration::parse_duration;
use crate::support::number::positive;
use crate::support::stderr::say;

/// What `--help` prints below the options.
const EXAMPLES: &str = "\
Examples:
  # slow for one solver, quick for another
  mulstringfuzz reduce slow.smt2 --keep slow --target z3@5.4.1 --reference cvc5@1.4.2 --limit 5s \
                        --out small.smt2
  # your own test: it must exit with the same code as for the input
  mulstringfuzz reduce big.smt2 --keep 'script:./check.sh' --out small.smt2";

/// The headings of the options.
const SOLVERS: &str = "Solvers";
const LIMITS: &str = "Limits";
const KEPT: &str = "What else to keep";
const HOW: &str = "How";
const OUTPUT: &str = "Output";

/// Reduce a script while a property holds. Each smaller script is checked by running the solvers.
#[derive(Clone, Debug, clap::Args)]
#[command(after_help = EXAMPLES)]
#[expect(clippy::struct_excessive_bools, reason = "each is a flag of the command line")]
pub struct ReduceArgs {
    /// The script; - is standard input
    #[arg(value_name = "FILE")]
    pub file: PathBuf,
    /// The property to keep: `slow` (the target is slow, the reference quick), `result` (both
    /// answers), `crash` (with its message), `invalid-model`, `unstable` (the target answers only
    /// some forms of the script), `memory` (the target takes a gigabyte, the reference a tenth), or
    /// `script:CMD` (CMD FILE ends with the same exit code as for the input)
    #[arg(long, value_name = "PROPERTY")]
    pub keep: Keep,
    /// The solver under test: "NAME OPTION…", "NAME@VERSION OPTION…", or an executable, "./build/z3
    /// like=NAME"
    #[arg(long, value_name = "SOLVER", default_value = "z3str3", help_heading = SOLVERS)]
    pub target: SolverSpec,
    /// The reference solver, which the target is compared with
    #[arg(long, value_name = "SOLVER", default_value = "cvc4", help_heading = SOLVERS)]
    pub reference: SolverSpec,
    /// A trusted solver that replaces the reference for `--keep result`; may be repeated. On the
    /// reduced script, all trusted solvers agree on sat or unsat, and the target gives the opposite
    /// answer
    #[arg(long, value_name = "SOLVER", conflicts_with = "reference", help_heading = SOLVERS)]
    pub trusted: Vec<SolverSpec>,
    /// A file with more solver profiles
    #[arg(long, value_name = "FILE", help_heading = SOLVERS)]
    pub profiles: Option<PathBuf>,
    /// CPU time within which the target must not answer; for other properties, of each run
    /// [default: 5s; for `crash`, 3s more than the crash takes on FILE]
    #[arg(long, value_name = "TIME", value_parser = parse_duration, help_heading = LIMITS)]
    pub limit: Option<Duration>,
    /// CPU time within which the reference must answer [default: a tenth of the limit; if it needs
    /// more for FILE, one and a half times that, and at most half the limit]
    #[arg(long, value_name = "TIME", value_parser = parse_duration, help_heading = LIMITS)]
    pub reference_limit: Option<Duration>,
    /// CPU time within which the target must not answer the reduced script, in three of three runs.
    /// Use at least the limit, or 0s to skip these runs [default: twice the limit]
    #[arg(long, value_name = "TIME", value_parser = parse_duration, help_heading = LIMITS)]
    pub confirm_limit: Option<Duration>,
    /// Stop after N attempts
    #[arg(
        long,
        value_name = "N",
        default_value_t = u64::MAX,
        hide_default_value = true,
        help_heading = LIMITS
    )]
    pub max_tests: u64,
    /// Try N random seeds of the target, at each full check and at the end, so that the defect does
    /// not depend on one seed
    #[arg(long, value_name = "N", help_heading = KEPT)]
    pub seeds: Option<u32>,
    /// The number of --seeds on which the target must stay slow, at most as many as on the input
    /// [default: three quarters]
    #[arg(long, value_name = "K", requires = "seeds", help_heading = KEPT)]
    pub robust: Option<u32>,
    /// Known defects to avoid: a file of patterns, or a triage or run with learned patterns; may be
    /// repeated. Occurrences in the script are first replaced by fresh variables, and the reduced
    /// script keeps the property without them. A pattern is a define-fun whose parameters stand for
    /// any term; (! x :not-literal) matches only terms with a variable, and (! x :literal) only
    /// terms without
    #[arg(long, value_name = "PATH", help_heading = KEPT)]
    pub known: Vec<PathBuf>,
    /// Keep the answer (sat or unsat) of the reference, or of the trusted solvers
    #[arg(long, help_heading = KEPT)]
    pub keep_status: bool,
    /// Keep set-logic
    #[arg(long, help_heading = KEPT)]
    pub keep_logic: bool,
    /// Keep the names of variables
    #[arg(long, help_heading = KEPT)]
    pub keep_names: bool,
    /// Accept the reference's sat even if it does not check its model itself
    #[arg(long, help_heading = KEPT)]
    pub no_model_check: bool,
    /// Which simplifications are tried, in which order
    #[arg(long, value_enum, default_value_t, help_heading = HOW)]
    pub strategy: Strategy,
    /// The random seed of the strategy
    #[arg(long, default_value_t = 0, help_heading = HOW)]
    pub seed: u64,
    /// Attempts to check at once; the result does not depend on it, except by timing
    #[arg(
        long,
        short,
        value_name = "N",
        default_value = "1",
        value_parser = positive::<NonZeroUsize>,
        help_heading = HOW
    )]
    pub jobs: NonZeroUsize,
    /// Write the reduced script to this file, which is updated during the reduction [default:
    /// standard output]. After an interrupt, the file holds the smallest verified script; a
    /// smaller, unverified one may be saved beside it with the extension .unsure.smt2
    #[arg(long, short, value_name = "FILE", help_heading = OUTPUT)]
    pub out: Option<PathBuf>,
    /// The dialect of the result [default: the target's; with script:CMD, the file's]
    #[arg(long, value_name = "DIALECT", help_heading = OUTPUT)]
    pub dialect: Option<Dialect>,
    /// Print statistics as JSON; needs --out
    #[arg(long, requires = "out", help_heading = OUTPUT)]
    pub json: bool,
}

/// The property of `--keep` if the released [`Keep`] has no name for it. That then says `slow`.
#[derive(Clone, Copy, Debug)]
pub(crate) struct LaterProperty(pub(crate) Option<Later>);

pub(crate) fn with_later_properties(keep: clap::Arg) -> clap::Arg {
    keep.value_parser(|text: &str| {
        Later::named(text).map_or_else(|| text.parse(), |_| Ok(Keep::Slow))
    })
}

impl clap::FromArgMatches for LaterProperty {
    fn from_arg_matches(matches: &clap::ArgMatches) -> Result<Self, clap::Error> {
        Ok(LaterProperty(
            matches.get_raw("keep").and_then(|mut words| Later::named(words.next()?.to_str()?)),
        ))
    }

    fn update_from_arg_matches(&mut self, matches: &clap::ArgMatches) -> Result<(), clap::Error> {
        Self::from_arg_matches(matches).map(|read| *self = read)
    }
}

impl clap::Args for LaterProperty {
    fn augment_args(command: clap::Command) -> clap::Command {
        command
    }

    fn augment_args_for_update(command: clap::Command) -> clap::Command {
        command
    }
}

impl ReduceArgs {
    fn request(&self) -> ReduceRequest {
        ReduceRequest {
            file: self.file.clone(),
            keep: self.keep.clone(),
            target: self.target.clone(),
            reference: self.reference.clone(),
            trusted: self.trusted.clone(),
            limit: self.limit,
            reference_limit: self.reference_limit,
            confirm_limit: self.confirm_limit,
            seeds: self.seeds,
            robust: self.robust,
            known: self.known.clone(),
            keep_status: self.keep_status,
            keep_logic: self.keep_logic,
            keep_names: self.keep_names,
            no_model_check: self.no_model_check,
            strategy: self.strategy,
            dialect: self.dialect,
            max_tests: self.max_tests,
            seed: self.seed,
            jobs: self.jobs,
            out: self.out.clone(),
            profiles: self.profiles.clone(),
        }
    }
}

/// Reduces the file, and prints the result, unless it goes to a file.
///
/// # Errors
/// A file that cannot be read or lacks the property, a solver that is missing, a result that cannot
/// be written.
pub fn run(
    args: &ReduceArgs,
    interrupt: &Interrupt,
    output: &mut dyn Write,
) -> anyhow::Result<Status> {
    run_with(args, None, &GoodVersion::default(), interrupt, output)
}

pub(crate) fn run_with(
    args: &ReduceArgs,
    later: Option<Later>,
    good: &GoodVersion,
    interrupt: &Interrupt,
    output: &mut dyn Write,
) -> anyhow::Result<Status> {
    let reduced = job::run_with(&args.request(), later, good, interrupt)?;
    output.write_all(reduced.text.as_bytes())?;
    if args.json {
        writeln!(output, "{}", reduced.json()?)?;
    }
    say!("{}", reduced.words());
    if let Some(out) = args.out.as_ref().filter(|_| !reduced.is_interrupted()) {
        see([out.clone()]);
        let next = match later {
            Some(Later::Unstable) => {
                Next::on("matrix --perturb 10", out).with("--solver", [&args.target])
            }
            _ => Next::on("matrix", out)
                .with_solvers(&args.target, args.trusted.first().unwrap_or(&args.reference)),
        };
        next.tell(args.profiles.as_deref());
    }
    Ok(if reduced.is_interrupted() { Status::Interrupted } else { Status::Done })
}
