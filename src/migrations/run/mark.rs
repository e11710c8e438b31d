//! What a run that began in format 1 or 2 cannot repeat.

use std::path::Path;

use crate::fuzzing::record::ScriptLog;
use msf_support::storage::{RecordError, names, write_atomically};

/// The file within `observations/` that marks a migrated run.
const MIGRATED: &str = "migrated";

/// Whether a run has generations whose scripts it did not record: it began in format 1 or 2.
pub(super) fn lacks_scripts(run: &Path) -> Result<bool, RecordError> {
    Ok(is_migrated(run) || ScriptLog::read(run)?.is_none_or(|scripts| !scripts.has(0)))
}

/// Whether a generation of a run was ended without selection, which no replay can repeat.
pub(super) fn is_migrated(run: &Path) -> bool {
    run.join(names::OBSERVATIONS).join(MIGRATED).is_file()
}

/// Records that.
pub(super) fn mark_migrated(run: &Path) -> Result<(), RecordError> {
    write_atomically(&run.join(names::OBSERVATIONS).join(MIGRATED), b"")
}
