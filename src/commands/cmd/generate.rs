//! `generate KIND`: fresh scripts.

mod listed;

use anyhow::bail;
use clap::builder::PossibleValuesParser;

use super::batch::unknown;
use super::closing::close_scripts;
use crate::commands::job::batch::Batch;
use crate::commands::job::generate::{fragment, write, write_general, write_small, write_texts};
use listed::ListedKind;
use msf_smt::generator::general::parts::{GROWTH, SEEDS};
use msf_smt::generator::parameters::probability;
use msf_smt::generator::stringfuzz::{
    Concats, Equality, Lengths, Overlaps, RandomAst, RandomText, Recipe, Regex, Stringbreak,
};
use msf_smt::generator::{Layered, Parameters, STRINGS, StringGenerator, Swarm, names};
use msf_smt::smtlib::dialect::Dialect;

/// What `--help` prints below the options.
const EXAMPLES: &str = "\
Examples:
  mulstringfuzz generate qf-bv -n 100 --seed 7 --out formulas
  mulstringfuzz generate strings";

/// Arguments of `generate`.
#[derive(Debug, clap::Args)]
#[command(
    after_help = EXAMPLES,
    disable_help_subcommand = true,
    subcommand_value_name = "KIND",
    subcommand_help_heading = "Kinds"
)]
pub(crate) struct Args {
    #[command(subcommand)]
    kind: ScriptKind,
    #[command(flatten)]
    batch: Batch,
    /// The output dialect: smtlib-2.5 uses what Z3 4.8.10 and CVC4 1.6 both accept, smtlib-2.6 the
    /// standard's operators [default: smtlib-2.5; smtlib-2.6 for the general kinds]
    #[arg(long, global = true)]
    dialect: Option<Dialect>,
}

/// The kinds of script. Those of `StringFuzz` are its generators, with its parameters and defaults.
#[derive(Debug, clap::Subcommand)]
enum ScriptKind {
    /// Random scripts of the string theory
    Strings(StringsArgs),
    /// Random scripts, each with its own choice of operators, variables and depth, or one of
    /// StringFuzz's
    Swarm,
    /// All small scripts of a logic, those with the fewest symbols first
    Small {
        /// The theory to generate, which determines the logic
        #[arg(
            long,
            value_name = "NAME",
            default_value = STRINGS,
            value_parser = PossibleValuesParser::new(names())
        )]
        generator: String,
        /// Leave out scripts with a known defect: a file of patterns, or an earlier run or triage;
        /// may be repeated
        #[arg(long, value_name = "PATH")]
        known: Vec<std::path::PathBuf>,
    },
    /// Random scripts with only the string operators of the MulStringFuzz paper
    Paper,
    /// StringFuzz: one deeply nested concatenation
    StringfuzzConcats(Concats),
    /// StringFuzz: variables of given lengths
    StringfuzzLengths(Lengths),
    /// StringFuzz: strings that overlap themselves, A·X = X·B
    StringfuzzOverlaps(Overlaps),
    /// StringFuzz: concatenations of constants and variables that are all equal
    StringfuzzEquality(Equality),
    /// StringFuzz: one variable in regular languages
    StringfuzzRegex(Regex),
    /// StringFuzz: random characters, to test a solver's parser
    StringfuzzRandomText(RandomText),
    /// StringFuzz: random terms over its operators; always well-sorted
    StringfuzzRandomAst(RandomAst),
    #[command(flatten)]
    Listed(ListedKind),
    #[command(external_subcommand)]
    Unknown(Vec<String>),
}

/// Arguments of `generate strings`.
#[derive(Debug, clap::Args)]
struct StringsArgs {
    /// Variables of each sort
    #[arg(long, value_parser = clap::value_parser!(u32).range(0..=1000))]
    variables: Option<u32>,
    /// Number of assertions
    #[arg(long, value_parser = clap::value_parser!(u32).range(1..=100_000))]
    assertions: Option<u32>,
    /// Maximum nesting depth of an assertion
    #[arg(long, value_parser = clap::value_parser!(u32).range(1..=12))]
    depth: Option<u32>,
    /// Probability that a leaf is a literal
    #[arg(long, value_parser = probability)]
    literal_probability: Option<f64>,
    /// The length of a random string literal
    #[arg(long, value_parser = clap::value_parser!(u32).range(0..=100_000))]
    string_length: Option<u32>,
    /// Probability that a string literal is shorter than that
    #[arg(long, value_parser = probability)]
    short_string_probability: Option<f64>,
    /// Probability that a string literal is a substring of another
    #[arg(long, value_parser = probability)]
    related_string_probability: Option<f64>,
    /// The largest numeral
    #[arg(long)]
    maximum_integer: Option<u32>,
    /// The weight of string operators relative to other operators
    #[arg(long, value_parser = clap::value_parser!(u32).range(1..=100))]
    string_weight: Option<u32>,
}

impl StringsArgs {
    fn parameters(&self) -> Parameters {
        let default = Parameters::default();
        Parameters {
            variables: self.variables.unwrap_or(default.variables),
            assertions: self.assertions.unwrap_or(default.assertions),
            depth: self.depth.unwrap_or(default.depth),
            literal_probability: self.literal_probability.unwrap_or(default.literal_probability),
            string_length: self.string_length.unwrap_or(default.string_length),
            short_string_probability: self
                .short_string_probability
                .unwrap_or(default.short_string_probability),
            related_string_probability: self
                .related_string_probability
                .unwrap_or(default.related_string_probability),
            maximum_integer: self.maximum_integer.unwrap_or(default.maximum_integer),
            string_weight: self.string_weight.unwrap_or(default.string_weight),
            ..default
        }
    }
}

/// Runs the verb.
pub(crate) fn run(args: &Args) -> anyhow::Result<()> {
    write_all(args)?;
    close_scripts(args.batch.out.as_deref());
    Ok(())
}

fn write_all(args: &Args) -> anyhow::Result<()> {
    let batch = &args.batch;
    let dialect = args.dialect.unwrap_or(Dialect::SmtLib25);
    let recipe: &dyn Recipe = match &args.kind {
        ScriptKind::Unknown(words) if words.first().is_some_and(|word| word == SEEDS) => {
            bail!(
                "`fuzz --generator {SEEDS}` only mutates your scripts: `mulstringfuzz mutate` \
                 writes such mutants"
            )
        }
        ScriptKind::Unknown(words) if words.first().is_some_and(|word| word == GROWTH) => {
            bail!(
                "`fuzz --generator {GROWTH}` searches templates, which have no fixed size: \
                 `grow.py N` in the folder of a defect prints a script"
            )
        }
        ScriptKind::Listed(ListedKind::General(name)) => {
            return write_general(batch, args.dialect.unwrap_or(Dialect::SmtLib26), name);
        }
        ScriptKind::Paper => {
            let fragment = fragment(dialect).restricted_to(&Stringbreak::operators());
            return write(batch, dialect, &Stringbreak::new(&fragment));
        }
        ScriptKind::Unknown(words) => return Err(unknown::<ScriptKind>("kind", "kinds", words)),
        ScriptKind::Strings(strings) => {
            let generator = StringGenerator::new(strings.parameters(), &fragment(dialect));
            return write(batch, dialect, &generator);
        }
        ScriptKind::Swarm => {
            return write(batch, dialect, &Swarm::new(&fragment(dialect), batch.seed));
        }
        ScriptKind::Small { generator, known } => {
            return write_small(batch, dialect, generator, known);
        }
        ScriptKind::StringfuzzRandomText(text) => return write_texts(batch, text),
        ScriptKind::Listed(ListedKind::Layered(preset, parameters)) => {
            // These logics are spelled alike in all dialects, but for the names of operators of
            // strings.
            let fragment = fragment(dialect).in_logic(preset.logic);
            return write(batch, dialect, &Layered::new(preset, *parameters, &fragment)?);
        }
        ScriptKind::StringfuzzConcats(recipe) => recipe,
        ScriptKind::StringfuzzLengths(recipe) => recipe,
        ScriptKind::StringfuzzOverlaps(recipe) => recipe,
        ScriptKind::StringfuzzEquality(recipe) => recipe,
        ScriptKind::StringfuzzRegex(recipe) => recipe,
        ScriptKind::StringfuzzRandomAst(recipe) => recipe,
    };
    write(batch, dialect, recipe.prepare(&fragment(dialect))?.as_ref())
}
