//! The released `Cli` and `Verb`: the command line with the subcommands and options of the first
//! two releases.

use clap::{ArgAction, Parser, Subcommand};

use super::fuzz::{self, FuzzArgs};
use super::reduce::{self, ReduceArgs};
use super::similarity::{self, SimilarityArgs};
use crate::commands::args::{CommandLine, EXIT_CODES};
use crate::commands::cmd;
use crate::commands::cmd::output::StandardOutput;
use crate::commands::exit::Status;
use crate::solvers::solver::process::Interrupt;

/// Find the inputs that make an SMT solver slow, or wrong.
#[derive(Debug, Parser)]
#[command(name = "mulstringfuzz", version, after_help = EXIT_CODES, propagate_version = true)]
pub struct Cli {
    /// Log more to standard error (-v: each step; -vv: every solver run)
    #[arg(short, long, action = ArgAction::Count, global = true, help_heading = "General")]
    pub verbose: u8,

    /// Show no progress: only warnings, errors and results
    #[arg(short, long, global = true, help_heading = "General", conflicts_with = "verbose")]
    pub quiet: bool,

    /// The subcommand.
    #[command(subcommand)]
    pub verb: Verb,
}

/// The subcommands.
#[derive(Debug, Subcommand)]
pub enum Verb {
    /// Download and build solvers
    Setup(cmd::setup::SetupArgs),
    /// List the known solvers and check that they work
    Solvers(cmd::solvers::SolversArgs),
    /// Find scripts that are slow for the target but not the reference
    Fuzz(FuzzArgs),
    /// Find wrong answers, invalid models and crashes
    Hunt(cmd::hunt::HuntArgs),
    /// Compare search variants and reproduce the papers' tables
    Experiment(cmd::experiment::ExperimentArgs),
    /// Print the search objectives of scripts
    Evaluate(cmd::evaluate::EvaluateArgs),
    /// Show where a slow script's time goes, and how it grows
    Explain(cmd::explain::ExplainArgs),
    /// Print the trace similarity of two scripts
    Similarity(SimilarityArgs),
    /// Reduce a script while a property holds
    Reduce(ReduceArgs),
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
}

impl Verb {
    /// Does it.
    ///
    /// # Errors
    /// Those of the verb.
    pub fn run(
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
            Verb::Fuzz(args) => return fuzz::run(args, interrupt, output),
            Verb::Hunt(args) => return cmd::hunt::run(args, interrupt, output),
            Verb::Experiment(args) => return cmd::experiment::run(args, interrupt, output),
            Verb::Evaluate(args) => cmd::evaluate::run(args, interrupt, output)?,
            Verb::Reduce(args) => return reduce::run(args, interrupt, output),
            Verb::Matrix(args) => return cmd::matrix::run(args, interrupt, output),
            Verb::Explain(args) => cmd::explain::run(args, interrupt, output)?,
            Verb::Triage(args) => return cmd::triage::run(args, interrupt, output),
            Verb::Similarity(args) => return similarity::run(args, interrupt, output),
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
