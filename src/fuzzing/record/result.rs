//! What a run ends with: its population as scripts, the front, the coverage of the archive, the
//! summary.

use std::collections::BTreeMap;
use std::fs::{self, File};
use std::io;
use std::path::Path;

use super::format::{CoverageRow, FrontRow, Summary};
use msf_support::storage::file::write_synced;
use msf_support::storage::{RecordError, RunDirectory, names, table};

/// Where scripts are put until they all are there.
const NEW_POPULATION: &str = "population.new";

/// Writes the result set: scripts by file name, the front, the archive as a table and as LCOV has
/// it (not where no lines were counted), the summary (last: where it is, all is).
pub(super) fn write(
    directory: &RunDirectory,
    population: &BTreeMap<String, String>,
    front: &[FrontRow],
    coverage: &[CoverageRow],
    tracefile: &str,
    summary: &Summary,
) -> Result<(), RecordError> {
    replace_population(directory, population)?;
    directory.write(names::FRONT, &table::whole(front, &directory.path(names::FRONT))?)?;
    directory.write(names::COVERAGE, &table::whole(coverage, &directory.path(names::COVERAGE))?)?;
    if !tracefile.is_empty() {
        directory.write(names::TRACEFILE, tracefile.as_bytes())?;
    }
    directory.write_json(names::SUMMARY, summary)
}

/// Replaces the folder of the population as a whole.
fn replace_population(
    directory: &RunDirectory,
    population: &BTreeMap<String, String>,
) -> Result<(), RecordError> {
    let folder = directory.path(names::POPULATION);
    let new = directory.path(NEW_POPULATION);
    let remove = |path: &Path| match fs::remove_dir_all(path) {
        Err(error) if error.kind() != io::ErrorKind::NotFound => Err(error),
        _ => Ok(()),
    };
    let write = || {
        remove(&new)?;
        fs::create_dir_all(&new)?;
        for (name, script) in population {
            write_synced(&new.join(name), script.as_bytes())?;
        }
        // The summary promises that all is there, also after a power cut.
        File::open(&new)?.sync_all()?;
        remove(&folder)?;
        fs::rename(&new, &folder)
    };
    write().map_err(RecordError::write(&folder))
}
