//! The files of a run with block coverage: the map of the target's code, what was reached, and the corpus.

use std::collections::BTreeMap;
use std::path::Path;

use super::beginning::{read_table, write_table};
use super::format::{BlocksRow, ChangedRow};
use crate::fuzzing::config::RunConfig;
use crate::fuzzing::search::reach::CodeMap;
use crate::support::storage::{RecordError, RunDirectory, names, read_json, table};

/// The map within `observations/`.
const CODE: &str = "code";

/// Scripts in the dialect that spells every operator, by their names.
type CorpusTexts = BTreeMap<String, String>;

/// Records the map, or that a run which wants one has none. This comes before the run's configuration is written.
pub(crate) fn write_code(run: &RunDirectory, config: &RunConfig, code: Option<&CodeMap>) -> Result<(), RecordError> {
    if config.wants_blocks() { write_table(&run.path(names::OBSERVATIONS).join(CODE), &code) } else { Ok(()) }
}

pub(crate) fn read_code(root: &Path, config: &RunConfig) -> Result<Option<CodeMap>, RecordError> {
    if config.wants_blocks() { read_table(&root.join(names::OBSERVATIONS).join(CODE)) } else { Ok(None) }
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
