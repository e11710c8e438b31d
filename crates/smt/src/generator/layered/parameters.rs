//! What shapes a layered formula: the parameters of FuzzSMT 0.2, with its defaults.

use clap::ValueEnum;
use serde::{Deserialize, Serialize};

use crate::generator::{InvalidParameters, default_from_clap};
use msf_support::random::{FuzzRng, between};

/// How divisions are generated.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default, ValueEnum, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Division {
    /// No divisions.
    None,
    /// Divisors are asserted to differ from 0, and signed divisors also from −1, so that no answer
    /// depends on how a solver treats division by 0.
    #[default]
    Guarded,
    /// Any term may be a divisor.
    Free,
}

/// How the predicates of a formula are connected.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default, ValueEnum, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Structure {
    /// By random connectives, until one formula is left.
    #[default]
    Random,
    /// As a conjunction.
    And,
    /// As a disjunction.
    Or,
    /// As clauses of random literals (`--clauses`).
    Cnf,
}

/// The parameters of a layered formula. Each pair gives the bounds of a uniform draw.
#[derive(Clone, Copy, Debug, PartialEq, Serialize, Deserialize, clap::Args)]
#[serde(deny_unknown_fields, default, rename_all = "kebab-case")]
pub struct Parameters {
    /// Minimum number of variables of each kind
    #[arg(long, visible_alias = "mv", value_name = "N", default_value_t = 1)]
    pub min_variables: u32,
    /// Maximum number of variables of each kind
    #[arg(long, visible_alias = "Mv", value_name = "N", default_value_t = 5)]
    pub max_variables: u32,
    /// Minimum number of constants of each kind
    #[arg(long, visible_alias = "mc", value_name = "N", default_value_t = 1)]
    pub min_constants: u32,
    /// Maximum number of constants of each kind
    #[arg(long, visible_alias = "Mc", value_name = "N", default_value_t = 2)]
    pub max_constants: u32,
    /// The smallest width of an input in bits
    #[arg(
        long,
        visible_alias = "mbw",
        value_name = "BITS",
        default_value_t = 1,
        value_parser = clap::value_parser!(u32).range(1..=4096)
    )]
    pub min_width: u32,
    /// The largest width of any term in bits; constants of other sorts have at most this many bits
    #[arg(
        long,
        visible_alias = "Mbw",
        value_name = "BITS",
        default_value_t = 16,
        value_parser = clap::value_parser!(u32).range(1..=4096)
    )]
    pub max_width: u32,
    /// Minimum number of uses of each term in the next layer
    #[arg(
        long,
        visible_alias = "ref",
        value_name = "N",
        default_value_t = 1,
        value_parser = clap::value_parser!(u32).range(1..=1000)
    )]
    pub references: u32,
    /// Minimum number of array variables
    #[arg(long, visible_alias = "mar", value_name = "N", default_value_t = 1)]
    pub min_arrays: u32,
    /// Maximum number of array variables
    #[arg(long, visible_alias = "Mar", value_name = "N", default_value_t = 3)]
    pub max_arrays: u32,
    /// Minimum number of reads
    #[arg(long, visible_alias = "mr", value_name = "N", default_value_t = 1)]
    pub min_reads: u32,
    /// Maximum number of reads
    #[arg(long, visible_alias = "Mr", value_name = "N", default_value_t = 5)]
    pub max_reads: u32,
    /// Minimum number of writes
    #[arg(long, visible_alias = "mw", value_name = "N", default_value_t = 0)]
    pub min_writes: u32,
    /// Maximum number of writes
    #[arg(long, visible_alias = "Mw", value_name = "N", default_value_t = 5)]
    pub max_writes: u32,
    /// Minimum number of array equalities (extensional arrays); half of them are used as bits
    #[arg(long, visible_alias = "mxn", value_name = "N", default_value_t = 0)]
    pub min_array_equalities: u32,
    /// Maximum number of array equalities
    #[arg(long, visible_alias = "Mxn", value_name = "N", default_value_t = 0)]
    pub max_array_equalities: u32,
    /// Minimum number of functions [default: 1 in logics with functions but no arrays, else 0]
    #[arg(long, visible_alias = "mf", value_name = "N")]
    pub min_functions: Option<u32>,
    /// Maximum number of functions [default: 1 in logics with functions but no arrays, else 0]
    #[arg(long, visible_alias = "Mf", value_name = "N")]
    pub max_functions: Option<u32>,
    /// Minimum number of declared predicates [default: 1 in logics with functions but no arrays,
    /// else 0]
    #[arg(long, visible_alias = "mp", value_name = "N")]
    pub min_predicates: Option<u32>,
    /// Maximum number of declared predicates [default: 1 in logics with functions but no arrays,
    /// else 0]
    #[arg(long, visible_alias = "Mp", value_name = "N")]
    pub max_predicates: Option<u32>,
    /// Minimum number of arguments of functions and predicates
    #[arg(
        long,
        visible_alias = "ma",
        value_name = "N",
        default_value_t = 1,
        value_parser = clap::value_parser!(u32).range(1..=16)
    )]
    pub min_arguments: u32,
    /// Maximum number of arguments of functions and predicates
    #[arg(
        long,
        visible_alias = "Ma",
        value_name = "N",
        default_value_t = 3,
        value_parser = clap::value_parser!(u32).range(1..=16)
    )]
    pub max_arguments: u32,
    /// Divisions: none (FuzzSMT's -n), guarded, or free (-g)
    #[arg(long, value_enum, default_value_t)]
    pub division: Division,
    /// Use the predicates of SMT-LIB 2.7 that tell whether a bit-vector operation overflows
    #[arg(long)]
    pub overflows: bool,
    /// Draw every second operand from terms that nothing uses yet, which keeps formulas small. By
    /// default this applies only to logics with arrays, as in FuzzSMT
    #[arg(long)]
    pub compact: bool,
    /// How the predicates are connected
    #[arg(long = "boolean", visible_alias = "bool", value_enum, default_value_t)]
    pub structure: Structure,
    /// Clauses per predicate with `--boolean cnf`
    #[arg(long, value_name = "FACTOR", default_value_t = 1.0)]
    pub clauses: f64,
    /// Maximum number of assertions that the formula is split into; FuzzSMT uses one
    #[arg(
        long,
        value_name = "N",
        default_value_t = 1,
        value_parser = clap::value_parser!(u32).range(1..=1000)
    )]
    pub max_assertions: u32,
    /// Assertions of up to this many symbols repeat shared subterms; larger ones bind them with
    /// `let`
    #[arg(long, value_name = "N", default_value_t = 400)]
    pub written_out: u64,
}

default_from_clap!(Parameters);

impl Parameters {
    /// Formulas that a search starts from: a few small assertions, for crossover to exchange and
    /// selection to compare.
    pub fn small() -> Self {
        Parameters {
            max_variables: 3,
            max_reads: 2,
            max_writes: 2,
            max_arrays: 2,
            division: Division::Free,
            compact: true,
            max_assertions: 5,
            ..Parameters::default()
        }
    }

    /// Checks that no draw is empty.
    ///
    /// # Errors
    /// The first pair whose least is larger than its most.
    pub fn check(&self) -> Result<(), InvalidParameters> {
        let Parameters { min_functions, max_functions, min_predicates, max_predicates, .. } = *self;
        let open = |bound: Option<u32>, other: u32| bound.unwrap_or(other);
        let pairs = [
            ("variables", self.min_variables, self.max_variables),
            ("constants", self.min_constants, self.max_constants),
            ("width", self.min_width, self.max_width),
            ("arrays", self.min_arrays, self.max_arrays),
            ("reads", self.min_reads, self.max_reads),
            ("writes", self.min_writes, self.max_writes),
            ("array-equalities", self.min_array_equalities, self.max_array_equalities),
            ("functions", open(min_functions, 0), open(max_functions, u32::MAX)),
            ("predicates", open(min_predicates, 0), open(max_predicates, u32::MAX)),
            ("arguments", self.min_arguments, self.max_arguments),
        ];
        for (name, least, most) in pairs {
            InvalidParameters::unless(least <= most, || {
                format!(
                    "--min-{name} is {least} and --max-{name} {most}: give both, the smaller one \
                     first"
                )
            })?;
        }
        Ok(())
    }

    pub(super) fn draw_variables(&self, rng: &mut FuzzRng) -> u32 {
        between(rng, self.min_variables, self.max_variables)
    }

    pub(super) fn draw_constants(&self, rng: &mut FuzzRng) -> u32 {
        between(rng, self.min_constants, self.max_constants)
    }

    pub(super) fn draw_width(&self, rng: &mut FuzzRng) -> u32 {
        between(rng, self.min_width, self.max_width)
    }
}
