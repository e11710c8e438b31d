//! How a run screens its scripts: `screening.toml`. A run without that file has one reference and no ladder.

use std::time::Duration;

use serde::{Deserialize, Serialize};

use crate::fuzzing::screen::Rungs;

/// What decides a run besides its [`Config`](super::Config).
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields, rename_all = "kebab-case", default)]
pub(crate) struct Screening {
    /// The variant, if `config.toml` can name only the released one that it builds on.
    pub(crate) variant: Option<String>,
    /// The names of the objectives that a program has added through the library.
    #[serde(skip_serializing_if = "is_default")]
    pub(crate) objectives: Vec<String>,
    /// The references that are asked where the first one gives no answer.
    pub(crate) further_references: Vec<String>,
    /// How many further slots of each generation hold scripts of the smallest-first source.
    pub(crate) small_slots: u32,
    /// How many of those scripts earlier runs have tried.
    #[serde(skip_serializing_if = "is_default")]
    pub(crate) small_skipped: u16,
    /// Whether all scripts come from sources that share the budget and get harder.
    #[serde(skip_serializing_if = "is_default")]
    pub(crate) scheduled: bool,
    /// Whether an `unknown` beside a quick reference makes a candidate. It does if that is another version of the target.
    #[serde(skip_serializing_if = "is_default")]
    pub(crate) unknown_counts: bool,
    /// Whether the ladder counts the work of both solvers.
    #[serde(skip_serializing_if = "is_default")]
    pub(crate) compares_work: bool,
    /// The limits as they were calibrated; none if each script gets the whole limit.
    pub(crate) ladder: Option<Rungs>,
}

impl Screening {
    pub(crate) fn variant_name(&self, config: &super::Config) -> &str {
        self.variant.as_deref().unwrap_or(config.variant.name())
    }

    /// The CPU time after which a target's timeout beside a quick reference makes a candidate, in a run with this limit. With a
    /// ladder such a run went on past the first limit, and a limit of work may have ended it before the last.
    pub(crate) fn slow_after(&self, limit: Duration) -> Duration {
        self.ladder.map_or(limit, |rungs| rungs.first)
    }
}

fn is_default<T: Default + PartialEq>(value: &T) -> bool {
    *value == T::default()
}
