//! The census after a search: the causes of its timeouts, and whether other releases of
//! the target have them too.
//!
//! Causes are told apart by replacing their operators with variables, so a count can be wrong:
//!
//! - If one cause has all operators of another, a script with both counts only for the smaller.
//! - A cause that occurs only in the arguments of another is replaced with it, and can be missed.
//! - A new variable can make a harmless term slow.

use std::collections::BTreeSet;
use std::path::Path;

use serde::{Deserialize, Serialize};

use crate::defects::store::CountedCause;
use msf_solvers::solver::profile::SolverSpec;
use msf_support::storage::{RecordError, names, read_json};

/// `[census]` in a specification.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct CensusSettings {
    /// A release before the target's.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(crate) before: Option<SolverSpec>,
    /// A release after it.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(crate) after: Option<SolverSpec>,
}

impl CensusSettings {
    /// Whether the run in `root` has a census with these releases.
    pub(super) fn is_done(&self, root: &Path) -> Result<bool, RecordError> {
        Ok(Census::read(root)?.is_some_and(|census| census.settings == *self))
    }
}

/// `census.json` in a run directory, written when the census is over. Numbers are those of
/// scripts.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub(crate) struct Census {
    pub(crate) settings: CensusSettings,
    pub(crate) causes: Vec<CountedCause>,
    pub(crate) result_set: BTreeSet<u32>,
    /// The members of the result set on which the earlier release runs out of the search's limit.
    pub(crate) timeouts_before: BTreeSet<u32>,
    /// The same for the later release.
    pub(crate) timeouts_after: BTreeSet<u32>,
}

impl Census {
    /// `None` if the run in `root` has no finished census.
    pub(crate) fn read(root: &Path) -> Result<Option<Self>, RecordError> {
        read_json(&root.join(names::CENSUS))
    }

    /// How many causes the result set has.
    pub(crate) fn causes_kept(&self) -> usize {
        self.causes.iter().filter(|cause| !cause.script_ids.is_disjoint(&self.result_set)).count()
    }
}
