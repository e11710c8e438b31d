//! `environment.json`: what the results were measured with.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};

use crate::defects::oracle::machine::Machine;
use msf_solvers::solver::process::Following;
use msf_solvers::solver::profile::SolverSpec;

/// Versions, machine, command.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub(crate) struct Environment {
    /// This program's version.
    pub version: String,
    pub command: Vec<String>,
    /// Evaluations in flight.
    pub jobs: usize,
    /// Processor, cores, operating system.
    pub machine: Machine,
    /// How processes are found that a solver starts and that leave it; unknown of older runs.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub following: Option<Following>,
    /// When the run began, seconds since 1970.
    pub started_at: u64,
    /// By role (target, reference, instrumented): what the solver is and says of itself.
    pub solvers: BTreeMap<String, SolverRecord>,
}

impl Environment {
    /// The solver that is `named` for this role, with its recorded version and its options.
    pub(crate) fn label(&self, named: &str, role: &str) -> anyhow::Result<String> {
        let mut spec = SolverSpec::parse(named)?;
        if let Some(solver) = self.solvers.get(role) {
            spec.version = Some(solver.version.parse()?);
        }
        Ok(spec.to_string())
    }
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct SolverRecord {
    /// The profile's name.
    pub name: String,
    /// What the solver says its version is.
    pub version: String,
    pub executable: String,
    pub arguments: Vec<String>,
    /// When the executable was written, in seconds since 1970: a new build may have the old
    /// version.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub modified_at: Option<i64>,
    /// A release's name, or the digest of a build with its libraries. A wrapper script has none.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub build: Option<String>,
}
