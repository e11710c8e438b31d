//! What a report is about: runs, grouped into arms that are compared.

mod arms;
mod evaluations;
mod run;
mod settings;
mod triaged;

use std::path::Path;

pub(crate) use arms::{Arm, Experiment, Study};
pub(crate) use run::{Run, disagree};
pub(crate) use triaged::Distinct;

/// The script in a folder of a result that is listed; if it cannot be read, that is said, and the
/// rest is reported on: people clear folders away.
fn script_in(folder: &Path, name: &str) -> Option<String> {
    let read = std::fs::read_to_string(folder.join(name));
    read.inspect_err(|error| {
        tracing::warn!("{} is reported without its {name}: {error}", folder.display());
    })
    .ok()
}
