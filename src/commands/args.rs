//! The command line: one struct a verb, which stands beside the verb in `cmd/`, and which verb does
//! what.

mod brief;
mod paths;
mod tasks;

use clap::{
    Arg, ArgAction, ArgMatches, Command, CommandFactory, FromArgMatches, Parser, Subcommand,
};

use crate::commands::cmd;
use crate::commands::cmd::output::StandardOutput;
use crate::commands::exit::Status;
use crate::commands::job::guard::bisect::Bisect;
use crate::commands::job::guard::export::Export;
use crate::commands::job::guard::regress::Regress;
use crate::commands::job::mark::Mark;
use msf_solvers::solver::executor::Choice;
use msf_solvers::solver::process::Interrupt;

/// What `--help` prints below the options.
pub(crate) const EXIT_CODES: &str = "\
Exit codes:
  0    done
  1    defects were found (only with regress, --fail-on-defect or --fail-on-regression)
  2    usage error or bad input
  3    a solver is missing or unusable
  4    results could not be written
  5    --fail-on-defect or --fail-on-regression found nothing, but did not check everything
  101  internal error, described on standard error; the results so far are safe
  130  interrupted; the results so far are safe";

const EXECUTOR: &str = "executor";
/// The subcommands that screen scripts.
const SCREENING: [&str; 6] = ["fuzz", "hunt", "compare", "reduce", "triage", "experiment"];

/// Find the inputs that make an SMT solver slow, or wrong.
#[derive(Debug, Parser)]
#[command(name = "mulstringfuzz", version, after_help = EXIT_CODES, propagate_version = true)]
pub(crate) struct CommandLine {
    /// Log more to standard error (-v: each step; -vv: every solver run)
    #[arg(
        short,
        long,
        action = ArgAction::Count,
        global = true,
        help_heading = "General",
        hide_short_help = true
    )]
    pub verbose: u8,

    /// Show no progress: only warnings, errors and results
    #[arg(short, long, global = true, help_heading = "General", conflicts_with = "verbose")]
    pub quiet: bool,

    #[arg(skip)]
    executor: Choice,

    #[arg(skip)]
    paths: paths::Paths,

    #[command(subcommand)]
    verb: Verb,
}

impl CommandLine {
    /// Its definition.
    pub(crate) fn command() -> Command {
        let executor = Arg::new(EXECUTOR)
            .long(EXECUTOR)
            .env(Choice::VARIABLE)
            .hide_env_values(true)
            .hide_short_help(true)
            .global(true)
            .value_name("HOW")
            .value_parser(clap::value_parser!(Choice))
            .help_heading("General")
            .help(
                "How solvers are started for screening. Confirmations and findings always come \
                 from a new process [default: auto]",
            );
        let with_executor = |verb: Command| {
            if SCREENING.contains(&verb.get_name()) { verb.arg(executor.clone()) } else { verb }
        };
        tasks::grouped(
            <Self as CommandFactory>::command()
                .mut_subcommands(with_executor)
                .mut_subcommands(brief::with_brief_help),
        )
    }

    /// Reads the arguments of this process.
    pub(crate) fn try_parse() -> Result<Self, clap::Error> {
        let matches = Self::command().try_get_matches()?;
        let executor =
            |(_, verb): (&str, &ArgMatches)| verb.try_get_one(EXECUTOR).ok().flatten().copied();
        let executor = matches.subcommand().and_then(executor).unwrap_or_default();
        Ok(CommandLine {
            executor,
            paths: paths::Paths::of(&matches),
            ..Self::from_arg_matches(&matches)?
        })
    }

    /// Does it.
    pub(crate) fn run(
        &self,
        interrupt: &Interrupt,
        output: &mut StandardOutput,
    ) -> anyhow::Result<Status> {
        self.paths.check()?;
        self.executor.apply();
        self.verb.run(self.verbose, interrupt, output)
    }
}

/// The subcommands.
#[derive(Debug, Subcommand)]
enum Verb {
    /// Download and build solvers
    Setup(cmd::setup::SetupArgs),
    /// List the known solvers and check that they work
    Solvers(cmd::solvers::SolversArgs),
    /// Find scripts that are slow for the target but not the reference
    Fuzz(cmd::fuzz::Arguments),
    /// Find wrong answers, invalid models and crashes
    Hunt(cmd::hunt::HuntArgs),
    /// See what another version of a solver does to your queries
    Compare(cmd::compare::CompareArgs),
    /// Compare search variants and reproduce the papers' tables
    Experiment(cmd::experiment::ExperimentArgs),
    /// Print the search objectives of scripts
    Evaluate(cmd::evaluate::EvaluateArgs),
    /// Show where a slow script's time goes, and how it grows
    Explain(cmd::explain::ExplainArgs),
    /// Print the trace similarity of two scripts
    Similarity(cmd::similarity::Arguments),
    /// Reduce a script while a property holds
    Reduce(cmd::reduce::Arguments),
    /// Group slow scripts by cause, and report each cause once
    Triage(cmd::triage::TriageArgs),
    /// Run the same scripts on many versions of a solver
    Matrix(cmd::matrix::MatrixArgs),
    /// Show the progress of runs and hunts, finished or not
    Status(cmd::status::StatusArgs),
    /// Write an HTML report with plots on runs or an experiment
    Report(cmd::report::ReportArgs),
    /// Generate scripts
    Generate(cmd::generate::Args),
    /// Mutate a script
    Mutate(cmd::mutate::Args),
    /// Parse and sort-check scripts
    Check(cmd::check::Args),
    /// Convert a script to another SMT-LIB dialect
    Convert(cmd::convert::Args),
    /// Evaluate a script's assertions under a model, without a solver
    Eval(cmd::eval::Args),
    /// Print shell completions
    Completions(cmd::completions::Args),
    /// Write the manual pages
    Manual(cmd::manual::Args),
    /// Test a solver on known defects; exit with 1 if any test fails
    Regress(Regress),
    /// Find the first bad release or commit of each defect
    Bisect(Bisect),
    /// Export defects as regression tests for Z3 or cvc5
    Export(Export),
    /// Record a decision on a defect, so that it fails no check
    Mark(Mark),
}

impl Verb {
    fn run(
        &self,
        verbose: u8,
        interrupt: &Interrupt,
        output: &mut StandardOutput,
    ) -> anyhow::Result<Status> {
        if self.starts_no_process() && interrupt.exit_on_next_signal() {
            return Ok(Status::Interrupted);
        }
        match self {
            Verb::Setup(args) => cmd::setup::run(args, interrupt, output)?,
            Verb::Solvers(args) => cmd::solvers::run(args, interrupt, output)?,
            Verb::Fuzz(args) => return cmd::fuzz::run(args, interrupt, output),
            Verb::Hunt(args) => return cmd::hunt::run(args, interrupt, output),
            Verb::Compare(args) => return cmd::compare::run(args, interrupt, output),
            Verb::Experiment(args) => return cmd::experiment::run(args, interrupt, output),
            Verb::Evaluate(args) => cmd::evaluate::run(args, interrupt, output)?,
            Verb::Reduce(args) => return cmd::reduce::run(args, interrupt, output),
            Verb::Matrix(args) => return cmd::matrix::run(args, interrupt, output),
            Verb::Explain(args) => cmd::explain::run(args, interrupt, output)?,
            Verb::Triage(args) => return cmd::triage::run(args, interrupt, output),
            Verb::Similarity(args) => return cmd::similarity::run(args, interrupt, output),
            Verb::Status(args) => cmd::status::run(args, output)?,
            Verb::Report(args) => cmd::report::run(args, output)?,
            Verb::Generate(args) => cmd::generate::run(args)?,
            Verb::Mutate(args) => cmd::mutate::run(args)?,
            Verb::Check(args) => cmd::check::run(args, output)?,
            Verb::Convert(args) => cmd::convert::run(args, output)?,
            Verb::Eval(args) => cmd::eval::run(args, verbose, output)?,
            Verb::Completions(args) => {
                cmd::completions::run(args, &CommandLine::command(), output)?;
            }
            Verb::Manual(args) => cmd::manual::run(args, &CommandLine::command(), output)?,
            Verb::Regress(args) => return args.run(interrupt, output),
            Verb::Bisect(args) => args.run(interrupt, output)?,
            Verb::Export(args) => args.run(interrupt, output)?,
            Verb::Mark(args) => args.run(output)?,
        }
        Ok(Status::Done)
    }

    /// Whether the verb only reads and writes files. These verbs get no [`Interrupt`] to look at.
    fn starts_no_process(&self) -> bool {
        use Verb::{Check, Completions, Convert, Eval, Generate, Manual, Mutate, Report, Status};
        matches!(
            self,
            Status(_)
                | Report(_)
                | Verb::Mark(_)
                | Generate(_)
                | Mutate(_)
                | Check(_)
                | Convert(_)
                | Eval(_)
                | Completions(_)
                | Manual(_)
        )
    }
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeSet;

    use super::*;

    /// All verbs, also those below others.
    fn all(command: &clap::Command) -> Vec<&clap::Command> {
        command.get_subcommands().flat_map(|verb| std::iter::once(verb).chain(all(verb))).collect()
    }

    #[test]
    fn every_verb_has_two_examples_and_they_are_read() {
        let command = CommandLine::command();
        for verb in command.get_subcommands() {
            let help =
                verb.get_after_long_help().map_or_default(ToString::to_string).replace("\\\n", "");
            let mut examples = 0;
            for line in help.lines().filter(|line| !line.trim_start().starts_with('#')) {
                let Some((_, call)) = line.split_once("mulstringfuzz ") else { continue };
                let ends = [" #", " | ", " > ", " < ", " && ", ")"]
                    .map(|end| call.find(end).unwrap_or(call.len()));
                // An end within quotes is none.
                let mut ends = BTreeSet::from(ends).into_iter();
                let words =
                    ends.find_map(|end| shlex::split(&call[..end])).expect("a shell reads it");
                let read = CommandLine::command()
                    .try_get_matches_from(std::iter::once("mulstringfuzz".to_owned()).chain(words));
                assert!(read.is_ok(), "{line}: {}", read.expect_err("an error"));
                examples += 1;
            }
            assert!(examples >= 2, "{} has {examples} examples", verb.get_name());
        }
    }

    #[test]
    fn what_has_a_usual_letter_has_it_in_every_verb() {
        let command = CommandLine::command();
        let (mut seen, mut without) = (0, Vec::new());
        for verb in all(&command) {
            for (long, short) in
                [("out", 'o'), ("jobs", 'j'), ("quiet", 'q'), ("instances", 'n'), ("count", 'n')]
            {
                let found = verb.get_arguments().find(|argument| argument.get_long() == Some(long));
                let Some(argument) = found else { continue };
                seen += 1;
                if argument.get_short() != Some(short) {
                    without.push(format!("--{long} of {}", verb.get_name()));
                }
            }
        }
        assert!(seen > 20, "{seen}");
        assert_eq!(without, Vec::<String>::new());
    }
}
