//! How a run screens its scripts. The run works this out when it begins.

use serde::{Deserialize, Serialize};

use crate::fuzzing::screen::ScreeningLimits;

/// The table `[screening]` of `config.toml`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields, rename_all = "kebab-case")]
pub(crate) struct Screening {
    /// How many further slots of each generation hold scripts of the smallest-first source.
    pub(crate) small_slots: u32,
    /// How many of those scripts earlier runs have tried.
    pub(crate) small_skipped: u16,
    /// Whether fresh scripts come from sources that share the budget.
    pub(crate) scheduled: bool,
    /// Whether an `unknown` beside a quick reference makes a candidate. It does if that is another
    /// version of the target.
    pub(crate) unknown_counts: bool,
    /// Whether screening counts the work of both solvers.
    pub(crate) compares_work: bool,
    /// The limits as they were calibrated.
    #[serde(rename = "ladder")]
    pub(crate) limits: ScreeningLimits,
}
