//! What a user chooses of a hunt, on the command line or in an experiment.

use std::time::Duration;

use serde::{Deserialize, Serialize};

use msf_smt::operator::type_aware::Way;

/// Scripts at most, unless the user says otherwise.
pub(crate) const SCRIPTS: u64 = 1000;
/// CPU time of each run of a solver, likewise.
pub(crate) const LIMIT: Duration = Duration::from_secs(2);
/// CPU time of each run where seeds are mutated: that of TypeFuzz's paper (section 4.3).
pub(crate) const MUTANT_LIMIT: Duration = Duration::from_secs(8);
/// The part of the scripts that ask several times, likewise.
pub(crate) const INCREMENTAL: f64 = 0.5;

/// How scripts are generated from seeds.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default, Serialize, Deserialize, clap::ValueEnum)]
#[serde(rename_all = "kebab-case")]
pub(crate) enum StrategyName {
    /// The seeds themselves, once each
    None,
    /// STORM: recombine a seed's subformulas so that a known assignment satisfies the result
    #[default]
    Storm,
    /// TypeFuzz: replace an expression with an operator applied to expressions of the seed
    Typefuzz,
    /// OpFuzz: replace an operator with another that takes the same arguments
    Opfuzz,
    /// FuzzChick: replace an expression with another from the seed
    Fuzzchick,
    /// TypeFuzz, OpFuzz and FuzzChick, drawn for each step
    Mixed,
    /// FuzzSMT: fresh formulas of --generator, which need no seeds
    Fuzzsmt,
}

impl StrategyName {
    /// How seeds are mutated; `None` where they are not.
    pub(crate) fn way(self) -> Option<Way> {
        Some(match self {
            StrategyName::Typefuzz => Way::Typefuzz,
            StrategyName::Opfuzz => Way::Opfuzz,
            StrategyName::Fuzzchick => Way::Fuzzchick,
            StrategyName::Mixed => Way::Mixed,
            StrategyName::None | StrategyName::Storm | StrategyName::Fuzzsmt => return None,
        })
    }

    /// CPU time of each run, unless the user says otherwise.
    pub(crate) fn limit(self) -> Duration {
        if self.way().is_some() { MUTANT_LIMIT } else { LIMIT }
    }
}

/// How findings are reduced.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default, Serialize, Deserialize, clap::ValueEnum)]
#[serde(rename_all = "kebab-case")]
pub(crate) enum Minimise {
    /// STORM's search for the smallest bounds, then reduction
    #[default]
    Both,
    /// Only STORM's binary search for the smallest bounds
    Bounds,
    /// Only reduction that preserves the known answer
    Reduction,
    /// No reduction
    None,
}
