//! The files of a run with block coverage: the map of the target's code, what was reached, and the corpus.

use std::collections::BTreeMap;
use std::path::Path;

use super::beginning::{read_table, write_table};
use super::format::{BlocksRow, ChangedRow};
use crate::fuzzing::search::reach::CodeMap;
use crate::support::storage::{RecordError, RunDirectory, names, read_json, table};

/// The map within `observations/`.
const CODE: &str = "code";

/// Scripts in the dialect that spells every operator, by their names.
type CorpusTexts = BTreeMap<String, String>;

/// Records the map if the run has one. This comes before the run's configuration is written.
pub(crate) fn write_code(run: &RunDirectory, code: Option<&CodeMap>) -> Result<(), RecordError> {
    let path = run.path(names::OBSERVATIONS).join(CODE);
    // A start that was killed may have left another map.
    if code.is_some() || path.exists() { write_table(&path, &code) } else { Ok(()) }
}

/// `None` for a run without block coverage.
pub(crate) fn read_code(root: &Path) -> Result<Option<CodeMap>, RecordError> {
    let path = root.join(names::OBSERVATIONS).join(CODE);
    if path.exists() { read_table(&path) } else { Ok(None) }
}

/// Writes what the run has reached so far.
pub(crate) fn write_reach(
    run: &RunDirectory,
    history: &[BlocksRow],
    changed: Option<&[ChangedRow]>,
    corpus: &CorpusTexts,
) -> Result<(), RecordError> {
    run.write(names::BLOCKS, &table::whole(history, &run.path(names::BLOCKS))?)?;
    if let Some(changed) = changed {
        run.write(names::CHANGED, &table::whole(changed, &run.path(names::CHANGED))?)?;
    }
    run.write_json(names::CORPUS, corpus)
}

/// The corpus of a run; empty if it has none.
pub(crate) fn read_corpus(root: &Path) -> Result<CorpusTexts, RecordError> {
    Ok(read_json(&root.join(names::CORPUS))?.unwrap_or_default())
}
