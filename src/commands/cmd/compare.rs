//! `compare`: what another version of a solver does to a user's queries.

use std::io::Write;
use std::num::NonZeroUsize;
use std::path::PathBuf;
use std::time::Duration;

use anyhow::Context;

use super::closing::{offer, see};
use crate::commands::exit::Status;
use crate::commands::job::compare::{self as job, CompareRequest, Depth, Ended};
use crate::commands::job::decisions::DecisionsFile;
use crate::commands::job::write_json;
use crate::defects::compare::{Compared, Pair};
use msf_solvers::solver::process::Interrupt;
use msf_solvers::solver::profile::SolverSpec;
use msf_support::duration::parse_duration;
use msf_support::number::positive;
use msf_support::offer::Offer;
use msf_support::threads::cores;

/// What `--help` prints below the options.
const EXAMPLES: &str = "\
Examples:
  # what does an upgrade do to my queries?
  mulstringfuzz compare queries --target z3@5.5.0 --reference z3@5.4.2
  # check a pull request; compared/compare.md is the comment
  mulstringfuzz compare tests --target ./build/z3 --reference z3@5.5.0 --budget 20m --fail-on-regression";

/// Run your queries on two solvers, and count which are lost, slower, the same, faster or won.
/// Differences are tested for luck, and losses are grouped by their cause.
#[derive(Clone, Debug, clap::Args)]
#[command(after_help = EXAMPLES)]
pub(crate) struct CompareArgs {
    /// Scripts, logs of scripts that end in (exit), or folders of these
    #[arg(value_name = "PATH", required = true)]
    inputs: Vec<PathBuf>,
    /// The new solver: "NAME@VERSION OPTION…", or the path of an executable
    #[arg(long, value_name = "SOLVER", help_heading = "Solvers")]
    target: SolverSpec,
    /// The solver that you use now
    #[arg(long, value_name = "SOLVER", help_heading = "Solvers")]
    reference: SolverSpec,
    /// A file with more solver profiles
    #[arg(long, value_name = "FILE", help_heading = "Solvers")]
    profiles: Option<PathBuf>,
    /// CPU time of each solver on each script
    #[arg(
        long,
        value_name = "TIME",
        default_value = "5s",
        value_parser = parse_duration,
        help_heading = "Limits"
    )]
    limit: Duration,
    /// Stop after this elapsed time. The same command continues [default: all queries, and then 5m
    /// for the causes]
    #[arg(long, value_name = "TIME", value_parser = parse_duration, help_heading = "Limits")]
    budget: Option<Duration>,
    /// Runs at once [default: all cores]
    #[arg(
        long,
        short,
        value_name = "N",
        value_parser = positive::<NonZeroUsize>,
        help_heading = "Limits"
    )]
    jobs: Option<NonZeroUsize>,
    /// Only give verdicts: do not look for the causes of losses, or check opposite answers
    #[arg(long, help_heading = "Limits")]
    no_triage: bool,
    /// Accept the regressions of an earlier comparison. The causes of a run, a triage or a script
    /// count too; may be repeated
    #[arg(long, value_name = "PATH", help_heading = "Output")]
    known: Vec<PathBuf>,
    /// The output folder. The verdicts of an earlier comparison in it are replaced, and its runs
    /// are used again
    #[arg(long, short, value_name = "DIR", default_value = "compared", help_heading = "Output")]
    out: PathBuf,
    /// Exit with code 1 if the target is worse on a query that is not known, and else with 5 if a
    /// query is unsettled, unreadable or refused by both, or none is compared
    #[arg(long, help_heading = "Output")]
    fail_on_regression: bool,
    #[command(flatten)]
    decisions: DecisionsFile,
    /// Print the result as JSON
    #[arg(long, help_heading = "Output")]
    json: bool,
}

impl CompareArgs {
    fn request(&self) -> CompareRequest {
        CompareRequest {
            inputs: self.inputs.clone(),
            solvers: Pair { target: self.target.clone(), reference: self.reference.clone() },
            limit: self.limit,
            budget: self.budget,
            jobs: self.jobs.unwrap_or_else(cores),
            known: self.known.clone(),
            depth: if self.no_triage { Depth::Verdicts } else { Depth::Causes },
            out: self.out.clone(),
            profiles: self.profiles.clone(),
        }
    }

    fn choose_next(&self, mut request: CompareRequest, compared: &Compared) -> Offer {
        if compared.stopped.is_none() {
            if !request.lacks_causes(compared) {
                return request.search(compared).unwrap_or_else(|| request.matrix(compared));
            }
            request.depth = Depth::Causes;
        }

        request
            .continuation()
            .with_flag(self.fail_on_regression.then_some("--fail-on-regression"))
            .with_flag(self.json.then_some("--json"))
    }
}

pub(crate) fn run(
    args: &CompareArgs,
    interrupt: &Interrupt,
    output: &mut dyn Write,
) -> anyhow::Result<Status> {
    args.decisions.put_in_force()?;
    let request = args.request();
    let mut print = |text: String| {
        if args.json {
            return Ok(());
        }
        output
            .write_all(text.as_bytes())
            .and_then(|()| output.flush())
            .context("cannot print the result")
    };

    let Ended { compared, has_new_regression } =
        job::run(&request, &mut |it: &Compared| print(it.counts_text()), interrupt)?;
    print(compared.causes_text())?;
    if args.json {
        write_json(output, &compared)?;
    }

    see(job::pages(&args.out));
    offer(&args.choose_next(request, &compared));

    let gate = job::sum_up(&compared, has_new_regression);
    Ok(gate.close(args.fail_on_regression, interrupt.is_set()))
}
