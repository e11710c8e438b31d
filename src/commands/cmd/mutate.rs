//! `mutate STRATEGY FILE`: mutants of a script.

use std::num::NonZeroUsize;
use std::path::{Path, PathBuf};

use clap::builder::PossibleValuesParser;

use super::batch::unknown;
use super::closing::close_scripts;
use crate::commands::job::batch::Batch;
use crate::commands::job::destination::for_each_script;
use crate::commands::job::mutate::{MutateRequest, TypeAware, write_mutants, write_storm};
use crate::defects::hunt::parameters::StormParameters;
use msf_smt::operator::mutation::{MUTATORS, Mutator, mutate_once};
use msf_smt::operator::stringfuzz::{self, Options, transformers};
use msf_smt::operator::type_aware::Way;
use msf_smt::smtlib::dialect::Dialect;
use msf_support::number::positive;

/// What `--help` prints below the options.
const EXAMPLES: &str = "\
Examples:
  mulstringfuzz mutate typefuzz a.smt2 -n 10 --out mutants
  mulstringfuzz mutate stringfuzz a.smt2 --transformer fuzz --transformer rotate";

/// Arguments of `mutate`.
#[derive(Debug, clap::Args)]
#[command(
    after_help = EXAMPLES,
    disable_help_subcommand = true,
    subcommand_value_name = "STRATEGY",
    subcommand_help_heading = "Strategies"
)]
pub(crate) struct Args {
    #[command(subcommand)]
    strategy: Strategy,
    #[command(flatten)]
    batch: Batch,
    /// The dialect of the file and of the mutants [default: detected from the file]
    #[arg(long, global = true)]
    dialect: Option<Dialect>,
}

/// The mutation strategies.
#[derive(Debug, clap::Subcommand)]
enum Strategy {
    /// One of the seven operators of MulStringFuzz's paper
    Mulstringfuzz(SevenOperators),
    /// StringFuzz's transformers
    Stringfuzz(Pipeline),
    /// STORM: recombine the file's subformulas so that a known assignment satisfies the result
    Storm(StormMutants),
    /// TypeFuzz: replace an expression with an operator applied to expressions of the file
    Typefuzz(Mutants),
    /// OpFuzz: replace an operator with another that takes the same arguments
    Opfuzz(Mutants),
    /// FuzzChick: replace an expression with another from the file
    Fuzzchick(Mutants),
    /// TypeFuzz, OpFuzz and FuzzChick, drawn for each step
    Mixed(Mutants),
    #[command(external_subcommand)]
    Unknown(Vec<String>),
}

/// Arguments of `mutate mulstringfuzz`.
#[derive(Debug, clap::Args)]
struct SevenOperators {
    /// A script, or with --out a folder of scripts; - is standard input
    file: PathBuf,
    /// Number of successive mutations per mutant
    #[arg(long, default_value = "1", value_parser = positive::<NonZeroUsize>)]
    rounds: NonZeroUsize,
}

/// Arguments of `mutate stringfuzz`.
#[derive(Debug, clap::Args)]
struct Pipeline {
    /// A script, or with --out a folder of scripts; - is standard input
    file: PathBuf,
    /// The transformer to apply; repeat the option to apply several in order [default: a random one
    /// for each mutant]
    #[arg(long = "transformer", value_parser = PossibleValuesParser::new(stringfuzz::NAMES))]
    transformers: Vec<String>,
    #[command(flatten)]
    options: Options,
}

/// Arguments of `mutate storm`.
#[derive(Debug, clap::Args)]
struct StormMutants {
    /// The seed, or - for standard input
    file: PathBuf,
    #[command(flatten)]
    storm: StormParameters,
}

/// Arguments of the type-aware mutations.
#[derive(Debug, clap::Args)]
struct Mutants {
    /// The seed, or - for standard input
    file: PathBuf,
    #[command(flatten)]
    how: TypeAware,
}

impl Strategy {
    /// The script, or the folder of scripts, that is mutated.
    fn input(&self) -> anyhow::Result<&Path> {
        match self {
            Strategy::Mulstringfuzz(SevenOperators { file, .. })
            | Strategy::Stringfuzz(Pipeline { file, .. })
            | Strategy::Storm(StormMutants { file, .. })
            | Strategy::Typefuzz(Mutants { file, .. })
            | Strategy::Opfuzz(Mutants { file, .. })
            | Strategy::Fuzzchick(Mutants { file, .. })
            | Strategy::Mixed(Mutants { file, .. }) => Ok(file),
            Strategy::Unknown(words) => Err(unknown::<Strategy>("strategy", "strategies", words)),
        }
    }
}

/// Runs the verb. A mutant stays within the operators that the file uses, or that Z3 4.8.10 and
/// CVC4 1.6 (the standard, for a file of SMT-LIB 2.6) accept in its logic.
pub(crate) fn run(args: &Args) -> anyhow::Result<()> {
    let input = args.strategy.input()?;
    let batch = &args.batch;
    for_each_script(input, batch.out.as_deref(), |file, out| {
        // The mutants of a folder's `a.smt2` go into a folder `a.mutants`.
        let out = out
            .map(|out| if file == input { out.to_owned() } else { out.with_extension("mutants") });
        let batch = Batch { out, ..batch.clone() };
        write(&args.strategy, &MutateRequest::read(file, args.dialect, batch)?)
    })?;
    close_scripts(batch.out.as_deref());
    Ok(())
}

fn write(strategy: &Strategy, request: &MutateRequest) -> anyhow::Result<()> {
    match strategy {
        Strategy::Mulstringfuzz(SevenOperators { rounds, .. }) => {
            write_mutants(request, |script, rng, context| {
                (0..rounds.get()).all(|_| mutate_once(script, &MUTATORS, rng, context).is_some())
            })
        }
        Strategy::Stringfuzz(Pipeline { transformers: names, options, .. }) => {
            let table = transformers(options);
            let all: Vec<&dyn Mutator> = table.iter().map(Box::as_ref).collect();
            write_mutants(request, |script, rng, context| {
                if names.is_empty() {
                    return mutate_once(script, &all, rng, context).is_some();
                }
                for name in names {
                    let named: Vec<&dyn Mutator> =
                        all.iter().copied().filter(|each| each.name() == name).collect();
                    // One that has nothing to work on passes the script on, as in StringFuzz's
                    // pipelines.
                    mutate_once(script, &named, rng, context);
                }
                true
            })
        }
        Strategy::Storm(StormMutants { storm, .. }) => write_storm(request, *storm),
        Strategy::Typefuzz(mutants) => mutants.how.write(request, Way::Typefuzz),
        Strategy::Opfuzz(mutants) => mutants.how.write(request, Way::Opfuzz),
        Strategy::Fuzzchick(mutants) => mutants.how.write(request, Way::Fuzzchick),
        Strategy::Mixed(mutants) => mutants.how.write(request, Way::Mixed),
        Strategy::Unknown(words) => Err(unknown::<Strategy>("strategy", "strategies", words)),
    }
}
