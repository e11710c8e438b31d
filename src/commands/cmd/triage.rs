//! `triage`: from the raw findings of runs to few, distinct, confirmed, small defects with a report
//! each.

use std::io::Write;
use std::num::NonZeroUsize;
use std::path::{Path, PathBuf};
use std::time::Duration;

use anyhow::Context;

use super::closing::{from_old_to_new, offer, see};
use crate::commands::exit::Status;
use crate::commands::job::decisions::DecisionsFile;
use crate::commands::job::reference::default_reference;
use crate::commands::job::triage::defaults::{Defaults, choose_reference};
use crate::commands::job::triage::{self as job, Extent, TriageRequest};
use crate::defects::hunt::outcome::names::REPORT as FINDING_REPORT;
use crate::defects::store::views::{List, pages};
use msf_solvers::solver::process::Interrupt;
use msf_solvers::solver::profile::SolverSpec;
use msf_support::duration::parse_duration;
use msf_support::number::positive;
use msf_support::offer::Offer;

/// What `--help` prints below the options.
const EXAMPLES: &str = "\
Examples:
  # the cause of one slow script
  mulstringfuzz triage slow.smt2 --target z3
  # all that a run has found
  mulstringfuzz triage runs/z3 --out triaged
  # scripts of others, and whether an older version is slow as well
  mulstringfuzz triage benchmarks --also z3@4.13.4 --target z3@5.4.1 --reference cvc5@1.5.0 \
                        --limit 2s --out triaged";

/// The limit of the offered `matrix`, which shows whether the target answers at all.
const LONG_LIMIT: Duration = Duration::from_mins(1);

/// The headings of the options.
const SOLVERS: &str = "Solvers";
const LIMITS: &str = "Limits";
const LEFT_OUT: &str = "What to leave out";
const OUTPUT: &str = "Output";

/// Deduplicate slow scripts by cause. DIR/triage.md lists one defect per cause, the most severe
/// first, with the function in which the solver is stuck and a report to paste into an issue.
#[derive(Clone, Debug, clap::Args)]
#[command(after_help = EXAMPLES)]
pub(crate) struct TriageArgs {
    /// Run directories (their candidates and defects), experiments (their runs), folders of
    /// scripts, or scripts
    #[arg(value_name = "DIR", required = true)]
    pub inputs: Vec<PathBuf>,
    /// The solver under test: "NAME OPTION…", "NAME@VERSION OPTION…", or an executable, "./build/z3
    /// like=NAME" [default: that of the first run among the inputs or of the triage in --out, else
    /// z3str3]
    #[arg(long, value_name = "SOLVER", help_heading = SOLVERS)]
    pub target: Option<SolverSpec>,
    /// The solver that answers quickly [default: the run's or triage's; else cvc4, or another
    /// installed solver that is quick]
    #[arg(long, value_name = "SOLVER", help_heading = SOLVERS)]
    pub reference: Option<SolverSpec>,
    /// Another version of the target to try each defect on; may be repeated
    #[arg(long = "also", value_name = "SOLVER", help_heading = SOLVERS)]
    pub also: Vec<SolverSpec>,
    /// The random seed of the target and its other versions [default: their own]
    #[arg(long, value_name = "N", help_heading = SOLVERS)]
    pub seed: Option<u32>,
    /// A file with more solver profiles
    #[arg(long, value_name = "FILE", help_heading = SOLVERS)]
    pub profiles: Option<PathBuf>,
    /// CPU time within which the target must not answer [default: the run's or triage's, else
    /// 5s]
    #[arg(long, value_name = "TIME", value_parser = parse_duration, help_heading = LIMITS)]
    pub limit: Option<Duration>,
    /// CPU time of the confirming runs, at least the limit [default: the run's or triage's, or
    /// four times --limit]
    #[arg(long, value_name = "TIME", value_parser = parse_duration, help_heading = LIMITS)]
    pub confirm_limit: Option<Duration>,
    /// Start no solver after this much solver CPU time; the list is still written
    #[arg(long, value_name = "TIME", value_parser = parse_duration, help_heading = LIMITS)]
    pub budget: Option<Duration>,
    /// Scripts to reduce at once
    #[arg(
        long,
        short,
        value_name = "N",
        default_value = "1",
        value_parser = positive::<NonZeroUsize>,
        help_heading = LIMITS
    )]
    pub jobs: NonZeroUsize,
    /// Leave out the causes of an earlier run or triage, a known.jsonl, a file of patterns or a
    /// script; may be repeated
    #[arg(long, value_name = "PATH", help_heading = LEFT_OUT)]
    pub known: Vec<PathBuf>,
    /// Do not count lines with an instrumented build, and do not measure how the time grows
    #[arg(long, help_heading = LEFT_OUT)]
    pub no_explain: bool,
    /// The output folder: a new one, or that of an earlier triage to resume. RUN/triage also
    /// updates the run
    #[arg(long, short, value_name = "DIR", default_value = "triaged", help_heading = OUTPUT)]
    pub out: PathBuf,
    /// Exit with code 1 if a defect is confirmed, here or by the run that found it, and else with 5
    /// if a script is unsettled, unreadable or refused
    #[arg(long, help_heading = OUTPUT)]
    pub fail_on_defect: bool,
    /// Print the result as JSON: the defects, and what was dropped and why
    #[arg(long, help_heading = OUTPUT)]
    pub json: bool,
    #[command(flatten)]
    decisions: DecisionsFile,
}

impl TriageArgs {
    /// It comes with the CPU time that the search for a reference took.
    fn request(&self, interrupt: &Interrupt) -> anyhow::Result<(TriageRequest, Duration)> {
        let inputs = job::with_runs_of_experiments(&self.inputs)?;
        let defaults = if self.target.is_some() && self.reference.is_some() && self.limit.is_some()
        {
            Defaults::of_paper()?
        } else {
            Defaults::find(&inputs, &self.out, self.target.as_ref())?
        };
        let reference = self.reference.clone().or(defaults.reference);

        let mut request = TriageRequest {
            inputs,
            out: self.out.clone(),
            target: self.target.as_ref().unwrap_or(&defaults.target).seeded(self.seed),
            reference: reference.clone().unwrap_or_else(default_reference),
            also: self.also.iter().map(|solver| solver.seeded(self.seed)).collect(),
            limit: self.limit.unwrap_or(defaults.limit),
            confirm_limit: self
                .confirm_limit
                .or(self.limit.is_none().then_some(defaults.confirm_limit)),
            budget: self.budget,
            known: self.known.clone(),
            no_explain: self.no_explain,
            jobs: self.jobs,
            profiles: self.profiles.clone(),
            extent: Extent::Reports,
        };

        let mut spent = Duration::ZERO;
        if reference.is_none() {
            (request.reference, spent) = choose_reference(&request, interrupt)?;
        }
        Ok((request, spent))
    }
}

/// The command that tells more about this list.
fn next(request: &TriageRequest, list: &List) -> Option<Offer> {
    let TriageRequest { inputs, out, target, reference, limit, profiles, .. } = request;
    let matrix = |limit| Offer::of_runs("matrix", limit, profiles.as_deref());

    if !list.defects.is_empty() {
        let solvers = from_old_to_new(target, reference);
        return Some(matrix(LONG_LIMIT.max(*limit)).on([out]).with("--solver", solvers));
    }

    // This needs no reference that answers.
    let perturbed = matrix(*limit).on(inputs).with("--perturb", [4]).with("--solver", [target]);
    let is_one_script = matches!(&inputs[..], [script] if script.is_file());
    (is_one_script && list.stopped.is_none() && list.findings.is_empty()).then_some(perturbed)
}

/// Triages the scripts, and prints the list of defects to `output`.
pub(crate) fn run(
    args: &TriageArgs,
    interrupt: &Interrupt,
    output: &mut dyn Write,
) -> anyhow::Result<Status> {
    args.decisions.put_in_force()?;
    let (request, spent) = args.request(interrupt)?;
    let budget = request.budget.map(|budget| budget.saturating_sub(spent));
    let list = job::listed(&TriageRequest { budget, ..request.clone() }, interrupt)?;
    let printed = if args.json { list.json() + "\n" } else { list.brief() };

    output.write_all(printed.as_bytes()).context("cannot print the list")?;
    see(list.findings.iter().map(|it| Path::new(&it.folder).join(FINDING_REPORT)));
    see(pages(list.defects.iter().map(|defect| defect.number), &args.out));

    // A search for a reference that has found none is made again, with more budget.
    let is_settled = args.reference.is_some() || request.reference != request.target;
    let reference = is_settled.then_some(&request.reference);
    let continuation = list.stopped.map(|_| request.continuation(reference));
    continuation.iter().chain(&next(&request, &list)).for_each(offer);
    Ok(job::sum_up(&list).close(args.fail_on_defect, interrupt.is_set()))
}
