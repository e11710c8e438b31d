//! The numbered folders of a run.

use std::path::{Path, PathBuf};

use serde::{Deserialize, Serialize};

use msf_support::storage::{names, rendered};

/// The script as it was found, in each of them.
pub(crate) const SCRIPT: &str = "instance.smt2";

/// A numbered folder of a run.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub(crate) enum Folder {
    Candidate(u32),
    Defect(u32),
}

impl Folder {
    /// Those that are in the run at `root`, the candidates first.
    pub(super) fn list(root: &Path) -> impl Iterator<Item = Folder> + use<> {
        let numbers = |name: &str| {
            rendered::list(&root.join(name)).filter_map(|(name, _)| name.parse::<u32>().ok())
        };
        let candidates = numbers(names::CANDIDATES).map(Folder::Candidate);
        candidates.chain(numbers(names::DEFECTS).map(Folder::Defect))
    }

    pub(crate) fn number(self) -> u32 {
        let (Folder::Candidate(number) | Folder::Defect(number)) = self;
        number
    }

    pub(crate) fn name(self) -> String {
        format!("{:03}", self.number())
    }

    pub(crate) fn path(self, root: &Path) -> PathBuf {
        let kind =
            if matches!(self, Folder::Defect(_)) { names::DEFECTS } else { names::CANDIDATES };
        root.join(kind).join(self.name())
    }
}
