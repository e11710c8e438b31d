//! The files of a run with block coverage: the map of the target's code, what was reached, and the
//! corpus.

use std::collections::BTreeMap;
use std::path::Path;

use super::beginning::{read_table, write_table};
use super::format::{BlocksRow, ChangedRow};
use crate::fuzzing::search::reach::CodeMap;
use msf_support::number::{grouped, tallied};
use msf_support::storage::{RecordError, RunDirectory, names, read_json, read_last_row, table};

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

/// What a run has reached of its target's code, in words.
#[derive(Clone, Debug)]
pub(crate) struct Reached {
    pub(crate) code: String,
    /// The changed functions that it has not, if there was a comparison.
    pub(crate) missed: Option<String>,
    /// The names of all changed functions, in the order of their addresses. One without a name has
    /// its address.
    pub(crate) changed: Vec<String>,
}

impl Reached {
    /// `None` until a run with block coverage has stopped.
    pub(crate) fn read(root: &Path) -> Option<Self> {
        let last: BlocksRow = read_last_row(&root.join(names::BLOCKS)).ok()??;
        let CodeMap { file, blocks, functions, changed } = read_code(root).ok()??;
        let of = |part: u64, all: u64, thing| {
            format!("{} of {}", grouped(&part.to_string()), tallied(all, thing))
        };
        let (blocks, functions) = (
            of(last.blocks, blocks, "block"),
            of(last.functions, functions.len() as u64, "function"),
        );
        let missed = last.changed_functions.zip(changed.as_ref()).map(|(reached, changed)| {
            let all = changed.len() as u64;
            format!("not reached: {}", of(all.saturating_sub(reached), all, "changed function"))
        });
        let corpus = tallied(last.corpus, "script");
        let code = format!("reached in {file}: {blocks}, {functions}; corpus of {corpus}");
        let named = |(address, name): (u32, String)| {
            if name.is_empty() { format!("{address:#x}") } else { name }
        };
        Some(Reached { code, missed, changed: changed.into_iter().flatten().map(named).collect() })
    }
}
