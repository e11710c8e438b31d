//! A row of `front.csv`: the members of the final population that nobody in it dominates.

use serde::{Deserialize, Serialize};

#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub(crate) struct FrontRow {
    pub id: u32,
    pub generation: u32,
    pub slot: u32,
    /// The script, relative to the run directory.
    pub file: String,
    pub target_result: String,
    pub target_seconds: f64,
    pub reference_result: String,
    pub reference_seconds: f64,
    pub t_score: f64,
    pub coverage_score: f64,
    pub lines_covered: Option<u64>,
    pub complexity: u64,
    pub crowding: Option<f64>,
}
