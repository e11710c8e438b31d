//! A row of `generations.csv`. It depends on the seed and the recorded evaluations alone, never on
//! the clock of the process that writes it, so that a replay writes the same bytes.

use serde::{Deserialize, Serialize};

/// One generation, after survival. Means are over the population.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub(crate) struct GenerationRow {
    pub generation: u32,
    /// Scripts bred and evaluated in this generation.
    pub evaluations: u64,
    /// Of these, how many the target rejected.
    pub invalid: u64,
    pub total_evaluations: u64,
    pub population: u64,
    /// Fronts among parents and offspring.
    pub fronts: u64,
    /// Size of front 0.
    pub front_size: u64,
    /// Offspring that came into the population.
    pub newcomers: u64,
    pub mean_t_score: f64,
    pub max_t_score: f64,
    pub mean_target_seconds: f64,
    pub mean_complexity: f64,
    pub min_complexity: u64,
    /// `None` unless the lines of every script are counted, as is the hypervolume.
    pub mean_lines: Option<f64>,
    /// Lines that any script of the run ever ran; `None` if nothing counts lines.
    pub total_lines: Option<u64>,
    /// Mean crowding, of those whose crowding is finite and was needed.
    pub mean_crowding: Option<f64>,
    pub hypervolume: Option<f64>,
    /// Members of the population that the target did not answer within the limit.
    pub timeouts: u64,
    /// Candidates for performance defects so far.
    pub candidates: u64,
    /// CPU seconds of the solver runs of all evaluations so far.
    pub solver_seconds: f64,
    /// CPU seconds of these runs that the search pays for.
    #[serde(default)]
    pub charged_seconds: f64,
}
