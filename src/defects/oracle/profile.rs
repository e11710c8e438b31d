//! The seed profile: how robust a defect is against the target's random seed, which maintainers ask
//! for first.

use std::time::Duration;

use serde::{Deserialize, Serialize};

use super::candidate::{Failing, failing};
use msf_solvers::evaluate::evaluation::Timed;

/// How many random seeds a profile tries: 1 to 10, because 0 is Z3's default.
pub(crate) const PROFILE_SEEDS: u32 = 10;
/// How many of ten seeds must agree for a defect to be called after them.
const STABLE_TENTHS: usize = 9;

/// What a profile says in one word. The numbers are the stored classes of a defect's severity.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub(crate) enum Stability {
    /// No answer on at least nine of ten seeds, and mostly because time ran out.
    Stable = 3,
    /// Some seeds answer.
    SeedSensitive = 2,
    /// No answer on at least nine of ten seeds, and mostly because the target says `unknown`.
    GivesUp = 1,
}

/// The target over several random seeds at the search limit.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub(crate) struct SeedProfile {
    /// Seeds that were tried.
    pub seeds: usize,
    /// Seeds on which time or memory ran out.
    pub slow: usize,
    /// Seeds on which the target said `unknown`.
    pub gave_up: usize,
    /// Seeds on which the target answered `sat` or `unsat`.
    pub answered: usize,
    /// What that amounts to.
    pub stability: Stability,
}

impl SeedProfile {
    /// The profile of these runs at `limit`, one per seed.
    pub(crate) fn of<'a>(
        runs: impl IntoIterator<Item = &'a Timed>,
        limit: Duration,
    ) -> SeedProfile {
        let (mut seeds, mut slow, mut gave_up, mut answered) = (0, 0, 0, 0);
        for run in runs {
            seeds += 1;
            slow += usize::from(failing(run, limit) == Some(Failing::Slow));
            gave_up += usize::from(failing(run, limit) == Some(Failing::GivesUp));
            answered += usize::from(run.answer.is_solved());
        }
        let stability = if (slow + gave_up) * 10 < seeds * STABLE_TENTHS {
            Stability::SeedSensitive
        } else if slow >= gave_up {
            Stability::Stable
        } else {
            Stability::GivesUp
        };
        SeedProfile { seeds, slow, gave_up, answered, stability }
    }
}
