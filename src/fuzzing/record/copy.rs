//! A copy of what a run's search recorded, for a replay that cannot make it again.

use std::fs;
use std::path::Path;

use walkdir::WalkDir;

use msf_support::storage::{RecordError, RunDirectory, names};

/// What a replay writes besides its beginning, in the order in which a run writes it: the summary
/// comes last.
const OF_THE_SEARCH: [&str; 20] = [
    names::OBSERVATIONS,
    names::EVALUATIONS,
    names::GENERATIONS,
    names::POPULATIONS,
    names::KNOWN,
    names::STORE,
    names::CANDIDATES,
    names::DEFECTS,
    names::SUSPECTS,
    names::SUSPECT_TABLE,
    names::INTERNAL_ERRORS,
    names::CHECKPOINT,
    names::POPULATION,
    names::FRONT,
    names::COVERAGE,
    names::TRACEFILE,
    names::BLOCKS,
    names::CHANGED,
    names::CORPUS,
    names::SUMMARY,
];

/// Replaces what the search recorded in `to` by what it recorded in the run directory `from`.
pub(crate) fn copy_search(from: &Path, to: &RunDirectory) -> Result<(), RecordError> {
    replace(&OF_THE_SEARCH, from, to)
}

/// The same for the defect store, its folders and the templates alone. A replay runs no solver, so
/// it takes over what became of those.
pub(crate) fn copy_candidates(from: &Path, to: &RunDirectory) -> Result<(), RecordError> {
    let taken =
        [names::STORE, names::CANDIDATES, names::DEFECTS, names::TEMPLATES, names::CONFIRMED];
    replace(&taken, from, to)
}

fn replace(names: &[&str], from: &Path, to: &RunDirectory) -> Result<(), RecordError> {
    for name in names {
        let (source, target) = (from.join(name), to.path(name));
        if target.is_dir() {
            fs::remove_dir_all(&target)
                .and_then(|()| fs::create_dir(&target))
                .map_err(RecordError::write(&target))?;
        } else if target.exists() {
            fs::remove_file(&target).map_err(RecordError::write(&target))?;
        }
        if source.exists() {
            copy(&source, &target)?;
        }
    }
    Ok(())
}

/// Copies a file, or a folder with all that is below it.
pub(crate) fn copy(source: &Path, target: &Path) -> Result<(), RecordError> {
    for entry in WalkDir::new(source).follow_links(true) {
        let entry = entry.map_err(|error| RecordError::read(source)(error.into()))?;
        let mut there = target.to_owned();
        there.extend(entry.path().components().skip(source.components().count()));

        let copied = if entry.file_type().is_dir() {
            fs::create_dir_all(&there)
        } else {
            fs::copy(entry.path(), &there).map(drop)
        };
        copied.map_err(RecordError::write(&there))?;
    }
    Ok(())
}
