//! Resumes and replays runs of any format.

mod kept;
mod mark;
mod replay;
mod resume;

pub(crate) use replay::replay;
pub(crate) use resume::upgrade_checkpoint;

use super::answers::complete_answers;
use super::store::complete_store;
use crate::fuzzing::run::{FuzzRun, FuzzRunError, Report};

/// Runs a search with all candidates that its folder has.
pub(crate) fn run_with_candidates(fuzz_run: FuzzRun<'_>) -> Result<Report, FuzzRunError> {
    let root = fuzz_run.recorder.directory().root();
    let mut store = complete_store(root, fuzz_run.read_store()?, &fuzz_run.store_setting())?;
    complete_answers(&mut store, root)?;
    fuzz_run.run(store)
}
