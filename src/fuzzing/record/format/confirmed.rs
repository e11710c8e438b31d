//! `confirmed.csv`.

use serde::{Deserialize, Serialize};

/// A moment in which a run began, or its number of defects changed. Two may turn out to be one.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub(crate) struct ConfirmedRow {
    pub(crate) elapsed_seconds: f64,
    pub(crate) defects: usize,
}
