//! Which tables an experiment makes, and of which kind of runs each is.

use std::fmt;

use serde::{Deserialize, Serialize};

/// Experiments of searches, in complaints.
pub(super) const SEARCHES: &str = "searches";
/// Those of hunts.
pub(super) const HUNTS: &str = "hunts";
/// Those of coverage.
pub(super) const COVERAGE: &str = "coverage";

/// What the tables of an experiment show.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub(crate) enum Compute {
    /// The columns of the paper's Table I, the paper's own beside them.
    Results,
    /// Every arm against the baseline: Mann-Whitney U and Vargha-Delaney A12.
    Comparison,
    /// The same for the distinct defects alone (needs `triage`).
    Distinct,
    /// Convergence time and timeouts relative to the baseline (Fig. 6).
    Relative,
    /// How much of the result sets the target solves in a second and at all (RQ1, Fig. 3).
    Solved,
    /// How the Pareto fronts lie in objective space (Fig. 5).
    Fronts,
    /// How many distinct defects were there when, and when the k-th (needs `triage`).
    Discovery,
    /// How many defects the runs confirmed in each third of their time (needs `like-fuzz`).
    Thirds,
    /// Of hunts: scripts and time until a defect is found, by STORM's bounds (its Figs. 4 and 5).
    Iterations,
    /// Of hunts: how small each way of minimising makes scripts (STORM's Table 4).
    Sizes,
    /// Of hunts: time, size and reduction by defect and reducer (DeltaSMT's Table 3).
    Deltas,
    /// Of hunts: which known defects are found again (STORM's RQ2); those with a `fixed` version.
    Rediscovered,
    /// Of hunts with fresh formulas: on how many each solver crashes or is wrong (FuzzSMT's Tables
    /// 1 and 2), and each finding.
    Answers,
    /// Of coverage: lines, functions and branches that the arms cover (TypeFuzz's Fig. 7), and what
    /// one has beyond another.
    Coverage,
}

impl Compute {
    /// The experiments that it is of.
    pub(super) fn kind(self) -> &'static str {
        match self {
            Compute::Iterations
            | Compute::Sizes
            | Compute::Deltas
            | Compute::Rediscovered
            | Compute::Answers => HUNTS,
            Compute::Coverage => COVERAGE,
            _ => SEARCHES,
        }
    }
}

/// Its name, as a specification has it.
impl fmt::Display for Compute {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.serialize(f)
    }
}
