//! The whole command line: [`Cli`] as it was released, and the options that came later.

use clap::{Arg, ArgMatches, Args, Command, CommandFactory, FromArgMatches, Subcommand};

use super::{Cli, Verb, tasks};
use crate::commands::cmd::fuzz::{self, Added};
use crate::commands::cmd::guard::Guard;
use crate::commands::cmd::output::StandardOutput;
use crate::commands::cmd::reduce;
use crate::commands::exit::Status;
use crate::commands::job::reduce::GoodVersion;
use crate::solvers::solver::executor::Choice;
use crate::solvers::solver::process::Interrupt;

const EXECUTOR: &str = "executor";
/// The subcommands that screen scripts.
const SCREENING: [&str; 5] = ["fuzz", "hunt", "reduce", "triage", "experiment"];

/// What the program was asked for.
#[derive(Debug)]
#[non_exhaustive]
pub struct CommandLine {
    /// How often `-v` was given.
    pub verbose: u8,
    /// Whether `--quiet` was given.
    pub quiet: bool,
    executor: Choice,
    subcommand: Chosen,
}

#[derive(Debug)]
enum Chosen {
    /// With the options that `fuzz` and `reduce` got later.
    Released(Box<Verb>, Added, GoodVersion),
    Guard(Box<Guard>),
}

impl CommandLine {
    /// Its definition.
    pub fn command() -> Command {
        let executor = Arg::new(EXECUTOR)
            .long(EXECUTOR)
            .env(Choice::VARIABLE)
            .hide_env_values(true)
            .global(true)
            .value_name("HOW")
            .value_parser(clap::value_parser!(Choice))
            .help_heading("General")
            .help(
                "How solvers are started for screening. Confirmations and findings always come from a new process \
                 [default: auto]",
            );
        let command = Guard::augment_subcommands(Cli::command()).mut_subcommands(|verb| {
            let verb = match verb.get_name() {
                "fuzz" => Added::augment(verb),
                "reduce" => GoodVersion::augment_args(verb),
                _ => verb,
            };
            if SCREENING.contains(&verb.get_name()) { verb.arg(executor.clone()) } else { verb }
        });
        tasks::grouped(command)
    }

    /// Reads the arguments of this process.
    ///
    /// # Errors
    /// What to tell the user: a mistake, or the help that was asked for.
    pub fn try_parse() -> Result<Self, clap::Error> {
        let matches = Self::command().try_get_matches()?;
        let executor = |(_, verb): (&str, &ArgMatches)| verb.try_get_one(EXECUTOR).ok().flatten().copied();
        let subcommand = if matches.subcommand_name().is_some_and(Guard::has_subcommand) {
            Chosen::Guard(Box::new(Guard::from_arg_matches(&matches)?))
        } else {
            Chosen::Released(
                Box::new(Verb::from_arg_matches(&matches)?),
                matches.subcommand_matches("fuzz").map(Added::of).unwrap_or_default(),
                matches
                    .subcommand_matches("reduce")
                    .map(GoodVersion::from_arg_matches)
                    .transpose()?
                    .unwrap_or_default(),
            )
        };
        Ok(CommandLine {
            verbose: matches.get_count("verbose"),
            quiet: matches.get_flag("quiet"),
            executor: matches.subcommand().and_then(executor).unwrap_or_default(),
            subcommand,
        })
    }

    /// Does it.
    ///
    /// # Errors
    /// Those of the subcommand.
    pub fn run(&self, interrupt: &Interrupt, output: &mut StandardOutput) -> anyhow::Result<Status> {
        self.executor.apply();
        match &self.subcommand {
            Chosen::Guard(guard) => guard.run(interrupt, output),
            Chosen::Released(verb, added, good) => match &**verb {
                Verb::Fuzz(args) => fuzz::run_with((args, added), interrupt, output),
                Verb::Reduce(args) => reduce::run_with(args, good, interrupt, output),
                verb => verb.run(self.verbose, interrupt, output),
            },
        }
    }
}
