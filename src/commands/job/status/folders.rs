//! Which folders are runs and hunts.

use std::path::Path;

use super::{Standing, fuzzing, hunting};
use crate::defects::hunt::outcome::names as hunts;
use crate::defects::results::entries;
use msf_support::storage::{RecordError, RunDirectory, version};

/// How deep runs and hunts may lie below a folder: `EXPERIMENT/runs/ARM/DEFECT/001/hunt`.
const DEPTH: u32 = 6;

fn is_hunt(folder: &Path) -> bool {
    // Format 1 has only the second; a hunt that has just begun, only the first.
    [hunts::CONFIG, hunts::HUNT].iter().any(|name| folder.join(name).is_file())
}

/// The runs and hunts in a folder, in the order of their names: the folder itself, or those below
/// it. The hunt of a run, which lies in the run's folder, is a part of the run.
pub(super) fn find(folder: &Path) -> Result<Vec<Standing>, RecordError> {
    let mut found = Vec::new();
    search(folder, DEPTH, &mut found)?;
    Ok(found)
}

fn search(folder: &Path, depth: u32, found: &mut Vec<Standing>) -> Result<(), RecordError> {
    version::check(folder)?;
    if RunDirectory::is_begun(folder) {
        found.push(fuzzing::read(folder)?);
    } else if is_hunt(folder) {
        found.push(hunting::read(folder)?);
    } else if depth > 0 {
        let mut inner = entries(folder).map_err(RecordError::read(folder))?;
        // Not where a link leads: it may be a folder above.
        inner.retain(|path| path.is_dir() && !path.is_symlink());
        inner.iter().try_for_each(|folder| search(folder, depth - 1, found))?;
    }
    Ok(())
}
