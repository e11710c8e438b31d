//! A defect that the arms of an experiment hunt for.

use std::path::PathBuf;

use serde::{Deserialize, Serialize};

use crate::defects::hunt::choices::StrategyName;
use crate::defects::oracle::correctness::FindingKind;
use msf_solvers::solver::profile::SolverSpec;

/// A defect that all arms hunt for.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(deny_unknown_fields, rename_all = "kebab-case")]
pub(crate) struct Defect {
    /// Its name, also of its folders: letters, digits, `-`, `_` and `.`.
    pub name: String,
    /// Scripts and folders of scripts, searched through; none where formulas are fresh.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub seeds: Vec<PathBuf>,
    /// The solver that has it.
    pub solver: SolverSpec,
    /// What it is.
    pub kind: FindingKind,
    /// A solver that does not have it, whose `sat` is the truth to reducers that know no
    /// assignment.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub second_solver: Option<SolverSpec>,
    /// A later version of the solver, in which the defect is mended: a hunt goes on to its end, and
    /// has found the known defect if this version says `sat` to one of the scripts (STORM's RQ2).
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub fixed: Option<SolverSpec>,
    /// Solvers that are trusted: where they agree and the solver says the opposite, it is wrong.
    /// The first one also tells a hunt with fresh formulas who is wrong.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub trusted: Vec<SolverSpec>,
}

impl Defect {
    /// Who is asked about the scripts of a hunt. Nothing is known of a fresh formula but what
    /// another solver says; one is enough, and takes least time.
    pub(crate) fn asked(&self, strategy: StrategyName) -> Vec<SolverSpec> {
        let judge = self.trusted.first().filter(|_| strategy == StrategyName::Fuzzsmt);
        std::iter::once(&self.solver).chain(judge).cloned().collect()
    }

    /// Why no reducer could be told whether a script shows it; `None` if one can.
    pub(super) fn lack_of_test(&self) -> Option<String> {
        let name = &self.name;
        match self.kind {
            FindingKind::RefutationUnsoundness
                if self.trusted.is_empty() && self.second_solver.is_none() =>
            {
                Some(format!(
                    "needs a `second-solver` of the defect `{name}`, whose `sat` is trusted, or \
                     `trusted` solvers"
                ))
            }
            FindingKind::SolutionUnsoundness | FindingKind::Disagreement
                if self.trusted.is_empty() =>
            {
                Some(format!("needs `trusted` solvers of the defect `{name}`"))
            }
            FindingKind::Crash
            | FindingKind::RefutationUnsoundness
            | FindingKind::SolutionUnsoundness
            | FindingKind::Disagreement => None,
            kind => {
                Some(format!("keeps wrong answers and crashes, but `{name}` is of the kind {kind}"))
            }
        }
    }
}
