//! The tables and choices within a configuration.

use std::time::Duration;

use serde::{Deserialize, Serialize};

use msf_smt::smtlib::dialect::Dialect;
use msf_solvers::coverage::Mode;
use msf_solvers::evaluate::Fusion;
use msf_support::duration;

/// How the coverage archive is kept (Algorithm 2; see `coverage::reward`).
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize, clap::ValueEnum)]
#[serde(rename_all = "kebab-case")]
pub(crate) enum CoverageMode {
    /// All scripts of a generation are scored against the archive as it was at the start of
    /// that generation.
    #[default]
    Snapshot,
    /// As printed in the paper: the archive is updated after each script, in slot order.
    Paper,
}

impl CoverageMode {
    /// The reading of Algorithm 2 that it asks for.
    pub(crate) fn reward(self) -> Mode {
        match self {
            CoverageMode::Snapshot => Mode::Prose,
            CoverageMode::Paper => Mode::Printed,
        }
    }
}

/// When coverage scores are computed again.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize, clap::ValueEnum)]
#[serde(rename_all = "kebab-case")]
pub(crate) enum Rescore {
    /// Parents and offspring, every generation (Algorithm 1, line 10).
    #[default]
    EachGeneration,
    /// Once, when a script is first evaluated.
    AtBirth,
}

/// What offspring are mutated by.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize, clap::ValueEnum)]
#[serde(rename_all = "kebab-case")]
pub(crate) enum Mutators {
    /// The variant's own mutations: the paper's seven operators, or `StringFuzz`'s
    #[default]
    Variant,
    /// `TypeFuzz`: replace an expression with an operator applied to expressions of the script
    Typefuzz,
    /// `OpFuzz`: replace an operator with another that takes the same arguments
    Opfuzz,
    /// `FuzzChick`: replace an expression with another from the script
    Fuzzchick,
    /// `TypeFuzz`, `OpFuzz` and `FuzzChick`, drawn for each mutation
    Mixed,
}

/// What the solvers accept, as found when the run began: it decides which scripts are bred, so it
/// is recorded, and a replay needs no solver.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields, rename_all = "kebab-case")]
pub(crate) struct Resolved {
    /// The target's dialect: final populations are written in it.
    pub target_dialect: Dialect,
    pub reference_dialect: Dialect,
    /// The logic that scripts set.
    pub logic: String,
    /// Operators that one of the solvers does not accept.
    pub rejected: Vec<String>,
    /// Whether the target writes no traces, so that there is nothing to crowd by but the
    /// objectives.
    #[serde(default)]
    pub traceless: bool,
}

/// When a run ends. Nothing set: when it is interrupted.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct Stop {
    /// Wall time.
    pub budget: Option<Duration>,
    /// CPU time of the evaluations' solver runs, as far as the search [pays for them][charged]:
    /// the budget that makes variants comparable on a machine with other work.
    ///
    /// [charged]: msf_solvers::evaluate::evaluation::Observation::charged_seconds
    pub solver_budget: Option<Duration>,
    /// Generations after generation 0.
    pub generations: Option<u32>,
    pub evaluations: Option<u64>,
    /// Generations without a better mean t-score.
    pub stagnation: Option<u32>,
}

/// Confirmation of defects during the run.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) struct Confirm {
    /// Whether candidates are confirmed at all.
    pub enabled: bool,
    /// CPU time of a confirmation run.
    pub limit: Duration,
    /// The largest part of the run's core time that confirmation may take, 0 to 1.
    pub share: f64,
}

/// Keys of `[coverage]`.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct CoverageSettings {
    /// How the archive is kept.
    pub mode: Option<CoverageMode>,
    /// When scores are computed again.
    pub rescore: Option<Rescore>,
}

/// Keys of `[observe]`.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields, rename_all = "kebab-case")]
pub(crate) struct ObserveSettings {
    /// Whether coverage and trace come from one run.
    pub runs: Option<Fusion>,
    /// The target's own limit of an observed run, in its own units; 0 for none.
    pub soft_limit: Option<u64>,
}

/// Keys of `[trace]`.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields, rename_all = "kebab-case")]
pub(crate) struct TraceSettings {
    /// Lines after which a trace is cut, and the observed run ended.
    pub max_lines: Option<u64>,
}

/// Keys of `[confirm]`.
#[derive(Clone, Copy, Debug, Default, PartialEq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct ConfirmSettings {
    /// Whether candidates are confirmed during the run.
    pub enabled: Option<bool>,
    /// CPU seconds of a confirmation run.
    #[serde(with = "duration::optional", default)]
    pub limit: Option<Duration>,
    /// The largest part of the run's core time that confirmation may take, from 0 to 1.
    pub share: Option<f64>,
}

/// The names of the parts that a program has added through the library.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields, default)]
pub(crate) struct Added {
    pub(crate) generators: Vec<String>,
    pub(crate) mutators: Vec<String>,
    pub(crate) objectives: Vec<String>,
}
