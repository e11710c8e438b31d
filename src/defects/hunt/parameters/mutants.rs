//! How seeds are mutated.

use std::path::PathBuf;

use anyhow::Context;
use serde::{Deserialize, Serialize};

use crate::defects::hunt::chains::{CHAIN, ChainSettings};
use msf_smt::generator::parameters::probability;
use msf_smt::operator::type_aware::classes::Classes;
use msf_smt::operator::type_aware::{Settings, Way};
use msf_smt::smtlib::operator_set::OperatorSet;
use msf_smt::text::{self, Syntax};

/// Parameters of TypeFuzz, OpFuzz and FuzzChick.
#[derive(Clone, Debug, Serialize, Deserialize, clap::Args)]
#[serde(rename_all = "kebab-case")]
#[command(next_help_heading = "Type-aware mutation (TypeFuzz, OpFuzz, FuzzChick)")]
pub(crate) struct MutantParameters {
    /// Number of successive mutations before the next seed is used
    #[arg(
        long,
        value_name = "N",
        default_value_t = CHAIN,
        value_parser = clap::value_parser!(u32).range(1..=10_000)
    )]
    pub chain: u32,
    /// Enumerate all mutants that are one step away from a seed, instead of drawing chains
    #[arg(long)]
    pub exhaustive: bool,
    /// Generate only these operators, as NAME,… (`+,str.++`, or a theory such as Ints) [default:
    /// all that the solvers accept]
    #[arg(long, value_name = "NAMES", value_delimiter = ',')]
    pub operators: Vec<String>,
    /// Allow more than two arguments for n-ary operators (TypeFuzz)
    #[arg(long)]
    pub more_arguments: bool,
    /// Use literals near those of the seed as well: ±1, lengths, prefixes (beyond the papers)
    #[arg(long)]
    pub neighbours: bool,
    /// The share of steps that add an assertion instead of changing one (beyond the papers)
    #[arg(long, value_name = "SHARE", default_value_t = 0.0, value_parser = probability)]
    pub new_assertions: f64,
    /// Which operators may replace one another (OpFuzz): lines "a,b,c", "a,b :arity 2" or "a -> b"
    /// [default: those whose signatures fit]
    #[arg(long, value_name = "FILE")]
    pub exchange: Option<PathBuf>,
}

impl Default for MutantParameters {
    fn default() -> Self {
        MutantParameters {
            chain: CHAIN,
            exhaustive: false,
            operators: Vec::new(),
            more_arguments: false,
            neighbours: false,
            new_assertions: 0.0,
            exchange: None,
        }
    }
}

impl MutantParameters {
    /// How mutants are made in this way; `seed` decides all that is random.
    pub(crate) fn settings(&self, way: Way, seed: u64) -> anyhow::Result<ChainSettings> {
        let classes = match &self.exchange {
            Some(file) => {
                let name = file.display().to_string();
                let bytes = std::fs::File::open(file)
                    .and_then(|opened| text::read_bytes(file, opened))
                    .with_context(|| format!("cannot read {name}"))?;
                let text = text::decode(&bytes, &name, Syntax::SmtLib)?;
                Some(Classes::read(&text, &name)?)
            }
            None => None,
        };
        let operators = OperatorSet::from_names(self.operators.iter().map(String::as_str))?;
        let mutation = Settings {
            way,
            more_arguments: self.more_arguments,
            neighbours: self.neighbours,
            new_assertions: self.new_assertions,
            operators: (!self.operators.is_empty()).then_some(operators),
            classes,
        };
        Ok(ChainSettings { mutation, steps: self.chain, exhaustive: self.exhaustive, seed })
    }
}
