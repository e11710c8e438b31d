//! The result folders that users name: which kind a folder is, and which of its entries a walk
//! visits.

use std::path::{Path, PathBuf};

use super::instances::{is_script, sorted};
use crate::support::storage::names;

/// A kind of result folder. One folder can be of several kinds: a run usually has a store.
#[derive(Clone, Copy, Debug)]
pub(super) enum Results {
    Run,
    /// A run or triage with a defect store.
    Store,
    /// A triage that has written its list.
    Triage,
    /// A hunt that has written its findings.
    Hunt,
    Experiment,
}

impl Results {
    /// Whether a folder is of this kind.
    pub(super) fn are_in(self, folder: &Path) -> bool {
        let marker = match self {
            Results::Run => names::CONFIG,
            Results::Store => names::STORE,
            Results::Triage => crate::defects::store::views::JSON,
            Results::Hunt => crate::defects::hunt::outcome::names::HUNT,
            Results::Experiment => crate::experiments::names::PLAN,
        };
        folder.join(marker).is_file()
    }
}

/// Whether a folder is of one of these kinds.
pub(super) fn has_any(folder: &Path, kinds: &[Results]) -> bool {
    kinds.iter().any(|kind| kind.are_in(folder))
}

/// Whether a folder is a run or a triage, of any format.
pub(super) fn is_run_or_triage(folder: &Path) -> bool {
    has_any(folder, &[Results::Run, Results::Store, Results::Triage])
}

/// The entries that a walk visits, sorted by name: those with the names in `only`, or else all
/// folders and scripts.
///
/// # Errors
/// The folder cannot be read.
pub(super) fn entries(folder: &Path, only: Option<&[&str]>) -> anyhow::Result<Vec<PathBuf>> {
    let mut paths = sorted(folder)?;
    paths.retain(|path| match only {
        Some(wanted) => wanted.iter().any(|name| path.ends_with(name)),
        None => path.is_dir() || is_script(path),
    });
    Ok(paths)
}
