//! Opens experiments of any format.

mod built_in;
mod planted;

use std::path::Path;

pub(crate) use built_in::released_plan;
pub(crate) use planted::is_planted_without_plan;

use crate::experiments::{ExperimentError, ExperimentFolder};

/// The folder of an experiment that was begun.
pub(crate) fn read_experiment(root: &Path) -> Result<ExperimentFolder, ExperimentError> {
    if is_planted_without_plan(root) { planted::read(root) } else { ExperimentFolder::read(root) }
}
