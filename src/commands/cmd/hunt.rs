//! `hunt`: searches for wrong answers, models that do not hold, and crashes.

use std::io::Write;
use std::num::NonZeroUsize;
use std::path::PathBuf;
use std::time::Duration;

use anyhow::Context;
use clap::{Args, Command, Id};

use super::closing::{offer, see};
use crate::commands::exit::Status;
use crate::commands::job::decisions::DecisionsFile;
use crate::commands::job::hunt::{self as job, HuntRequest};
use crate::defects::hunt::choices::{Minimise, StrategyName};
use crate::defects::hunt::parameters::{FormulaParameters, MutantParameters, StormParameters};
use crate::defects::oracle::correctness::FindingKind;
use msf_solvers::solver::process::Interrupt;
use msf_solvers::solver::profile::SolverSpec;
use msf_support::duration::parse_duration;
use msf_support::failure::SolverUnusable;
use msf_support::number::positive;
use msf_support::offer::Offer;
use msf_support::stderr::say;

/// What `--help` prints below the options.
const EXAMPLES: &str = "\
Examples:
  # recombined subformulas of the seeds, satisfiable by construction (STORM)
  mulstringfuzz hunt --seeds benchmarks --solver z3@5.4.1 --solver cvc5@1.5.0 --out hunts/storm
  # type-aware mutants (TypeFuzz), until 10 minutes of CPU are used
  mulstringfuzz hunt --strategy typefuzz --seeds benchmarks --solver z3 --solver cvc5 --budget 10m \
                        --out hunts/mutants
  # fresh bit-vector formulas, without seeds (FuzzSMT)
  mulstringfuzz hunt --strategy fuzzsmt --generator qf-bv --solver z3 --solver bitwuzla --out \
                        hunts/bits";

/// The headings of the options.
const SOLVERS: &str = "Solvers";
const QUESTIONS: &str = "Scripts";
const STOP: &str = "When to stop";
const OUTPUT: &str = "Output";

/// Generate scripts from seeds, run solvers on them, and report wrong answers, invalid models and
/// crashes. DIR/findings/NNN holds each finding with its reduced script, the evidence and the
/// commands.
#[derive(Clone, Debug, clap::Args)]
#[command(after_help = EXAMPLES)]
#[expect(clippy::struct_excessive_bools, reason = "each is a flag of the command line")]
pub(crate) struct HuntArgs {
    /// A solver: "NAME OPTION…", "NAME@VERSION OPTION…", or an executable, "./build/z3 like=NAME";
    /// may be repeated
    #[arg(
        long = "solver",
        value_name = "SOLVER",
        required_unless_present_any = ["resume", "print_lists"],
        help_heading = SOLVERS
    )]
    pub solvers: Vec<SolverSpec>,
    /// A file with option sets for each solver, by name. One set is drawn for each script
    #[arg(long, value_name = "FILE", help_heading = SOLVERS)]
    pub options: Option<PathBuf>,
    /// The share of scripts that use (check-sat-using TACTIC), for solvers whose profile lists
    /// tactics (Z3). STORM's published tool uses 0.5
    #[arg(
        long,
        value_name = "SHARE",
        default_value_t = 0.0,
        value_parser = msf_smt::generator::parameters::probability,
        help_heading = SOLVERS
    )]
    pub check_sat_using: f64,
    /// A file with more solver profiles
    #[arg(long, value_name = "FILE", help_heading = SOLVERS)]
    pub profiles: Option<PathBuf>,
    /// Scripts and folders of scripts, searched recursively
    #[arg(long, short = 'i', value_name = "PATH", num_args = 1.., help_heading = QUESTIONS)]
    pub seeds: Vec<PathBuf>,
    /// How scripts are generated from the seeds
    #[arg(long, value_enum, default_value_t = StrategyName::Storm, help_heading = QUESTIONS)]
    pub strategy: StrategyName,
    /// Use the seeds in a random order determined by --seed, instead of by name
    #[arg(long, help_heading = QUESTIONS)]
    pub shuffle: bool,
    /// Take this solver's model of each seed, or of its negation, as the first assignment (STORM);
    /// truth values are still computed by the built-in evaluator
    #[arg(long, value_name = "SOLVER", help_heading = QUESTIONS)]
    pub models_from: Option<SolverSpec>,
    /// CPU time of each solver run. Without it, STORM stops slow scripts early [default: up to 2s
    /// for STORM, 8s for mutants, else 2s]
    #[arg(long, value_name = "TIME", value_parser = parse_duration, help_heading = QUESTIONS)]
    pub limit: Option<Duration>,
    /// The random seed. The same seed gives the same scripts, whatever --jobs is
    #[arg(long, value_name = "SEED", default_value_t = 0, help_heading = QUESTIONS)]
    pub seed: u64,
    /// Scripts to run at once
    #[arg(
        long,
        short,
        value_name = "N",
        default_value = "1",
        value_parser = positive::<NonZeroUsize>,
        help_heading = QUESTIONS
    )]
    pub jobs: NonZeroUsize,
    /// Stop after N scripts; on --resume, earlier scripts count too [default: 1000]
    #[arg(short = 'n', long, value_name = "N", help_heading = STOP)]
    pub instances: Option<u64>,
    /// Stop generating scripts after this much solver CPU time, including reduction; on --resume,
    /// earlier time counts too
    #[arg(long, value_name = "TIME", value_parser = parse_duration, help_heading = STOP)]
    pub budget: Option<Duration>,
    /// Stop after this elapsed time, such as 10m, even during a reduction; on --resume, earlier
    /// time counts too
    #[arg(long, value_name = "TIME", value_parser = parse_duration, help_heading = STOP)]
    pub time: Option<Duration>,
    /// Stop at the first finding of this kind
    #[arg(long, value_name = "KIND", value_enum, help_heading = STOP)]
    pub until: Option<FindingKind>,
    /// A folder for the findings; must not exist
    #[arg(
        long,
        short,
        value_name = "DIR",
        required_unless_present_any = ["resume", "print_lists"],
        help_heading = OUTPUT
    )]
    pub out: Option<PathBuf>,
    /// Continue the hunt in DIR; only the stop conditions, --jobs, --profiles and --lists may
    /// change
    #[arg(long, value_name = "DIR", conflicts_with_all = fixed_on_resume(), help_heading = OUTPUT)]
    pub resume: Option<PathBuf>,
    /// How to reduce findings
    #[arg(long, value_enum, default_value_t = Minimise::Both, help_heading = OUTPUT)]
    pub minimise: Minimise,
    /// A file that lists crash messages, outputs to ignore and known findings; see --print-lists
    #[arg(long, value_name = "FILE", help_heading = OUTPUT)]
    pub lists: Option<PathBuf>,
    /// Print the messages that count as a crash, in general and per solver, in the format of
    /// --lists
    #[arg(long, help_heading = OUTPUT)]
    pub print_lists: bool,
    /// Exit with code 1 if any finding is not marked, and else with 5 if no answer was judged, or
    /// --strategy none left a seed unchecked
    #[arg(long, help_heading = OUTPUT)]
    pub fail_on_defect: bool,
    /// Print the result as JSON
    #[arg(long, help_heading = OUTPUT)]
    pub json: bool,
    #[command(flatten)]
    decisions: DecisionsFile,
    /// STORM's parameters.
    #[command(flatten)]
    pub storm: StormParameters,
    /// How seeds are mutated.
    #[command(flatten)]
    pub mutants: MutantParameters,
    /// How fresh formulas are made.
    #[command(flatten)]
    pub fuzzsmt: FormulaParameters,
}

/// What decides the course of a hunt, and cannot change when it goes on.
fn fixed_on_resume() -> Vec<Id> {
    let own = [
        "seeds",
        "strategy",
        "solvers",
        "options",
        "check_sat_using",
        "out",
        "until",
        "limit",
        "shuffle",
        "models_from",
    ];
    let parameters = StormParameters::augment_args(Command::new("hunt"));
    let parameters = FormulaParameters::augment_args(MutantParameters::augment_args(parameters));

    let mut fixed = Vec::from(own.map(Id::from));
    fixed.extend(parameters.get_arguments().map(|argument| argument.get_id().clone()));
    fixed.extend(["minimise", "seed"].map(Id::from));
    fixed
}

impl HuntArgs {
    /// What is asked for.
    fn request(&self) -> HuntRequest {
        HuntRequest {
            seeds: self.seeds.clone(),
            strategy: self.strategy,
            solvers: self.solvers.clone(),
            options: self.options.clone(),
            check_sat_using: self.check_sat_using,
            out: self.out.clone(),
            resume: self.resume.clone(),
            scripts: self.instances,
            budget: self.budget,
            time: self.time,
            until: self.until,
            limit: self.limit,
            shuffle: self.shuffle,
            models_from: self.models_from.clone(),
            storm: self.storm,
            mutants: self.mutants.clone(),
            fuzzsmt: self.fuzzsmt.clone(),
            minimise: self.minimise,
            seed: self.seed,
            jobs: self.jobs,
            profiles: self.profiles.clone(),
            lists: self.lists.clone(),
        }
    }
}

/// Hunts, and prints what was found.
///
/// # Errors
/// No seeds, a solver that cannot be got, solvers that refuse all scripts, or a result that cannot
/// be written. An interrupt is none: what was found stands.
pub(crate) fn run(
    args: &HuntArgs,
    interrupt: &Interrupt,
    output: &mut dyn Write,
) -> anyhow::Result<Status> {
    args.decisions.put_in_force()?;

    if args.print_lists {
        let text = job::lists_in_force(args.lists.as_deref(), args.profiles.as_deref())?;
        output.write_all(text.as_bytes()).context("cannot write the result")?;
        return Ok(Status::Done);
    }
    let hunted = job::run(&args.request(), interrupt)?;
    let (outcome, is_interrupted) = (&hunted.outcome, hunted.is_interrupted());
    let text =
        if args.json { serde_json::to_string_pretty(outcome)? + "\n" } else { outcome.text() };
    output.write_all(text.as_bytes()).context("cannot write the result")?;
    if is_interrupted {
        say!(
            "interrupted; resume with: {}",
            Offer::of("hunt").with_paths("--resume", [&hunted.out])
        );
    }
    if let Some(why) = outcome.tally.nothing_compared().filter(|_| !is_interrupted) {
        return Err(SolverUnusable(why).into());
    }
    if !is_interrupted {
        see(outcome.pages(&hunted.out));
        if outcome.defects.is_empty() {
            offer(&Offer::of("status").on([&hunted.out]));
        } else {
            let matrix = Offer::of("matrix")
                .on([&hunted.out])
                .with_flag(Some("--answers"))
                .with_time("--limit", args.limit)
                .with_paths("--profiles", &args.profiles);
            offer(&matrix.with("--solver", outcome.solvers_to_compare()));
        }
    }
    Ok(hunted.sum_up().close(args.fail_on_defect, is_interrupted))
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeSet;

    use super::*;

    #[test]
    fn a_resumed_hunt_takes_only_what_may_change() {
        let changeable =
            ["resume", "instances", "budget", "time", "jobs", "profiles", "lists", "print_lists"];
        let printing = ["fail_on_defect", "json", "decisions"];
        let command = HuntArgs::augment_args(Command::new("hunt"));
        let all = command.get_arguments().map(|argument| argument.get_id().as_str());
        let fixed: BTreeSet<&str> =
            all.filter(|name| !changeable.contains(name) && !printing.contains(name)).collect();
        assert_eq!(fixed, fixed_on_resume().iter().map(Id::as_str).collect::<BTreeSet<_>>());
    }
}
