//! A row of `populations.csv`: a member of the population at the end of a generation.

use serde::{Deserialize, Serialize};

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct PopulationRow {
    pub(crate) generation: u32,
    pub(crate) id: u32,
}
