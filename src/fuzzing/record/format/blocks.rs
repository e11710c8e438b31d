//! The rows of `blocks.csv` and `changed.csv`.

use serde::{Deserialize, Serialize};

/// What a run has reached by the end of a generation.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct BlocksRow {
    pub(crate) generation: u32,
    pub(crate) blocks: u64,
    pub(crate) functions: u64,
    /// `None` if target and reference were not compared.
    pub(crate) changed_functions: Option<u64>,
    /// Scripts in the corpus.
    pub(crate) corpus: u64,
}

/// A function of the target that the reference lacks.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct ChangedRow {
    pub(crate) function: String,
    /// Hexadecimal.
    pub(crate) address: String,
    pub(crate) reached: bool,
}
