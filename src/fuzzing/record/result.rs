//! What a run ends with: its population as scripts, the front, the coverage of the archive, the
//! summary.

use std::collections::BTreeMap;
use std::fs;

use super::Recorder;
use super::format::{CoverageRow, FrontRow, Summary};
use msf_support::storage::{RecordError, RunDirectory, names, rendered, table};

impl Recorder {
    /// Writes the result set: scripts by file name, the front, the archive as a table and as LCOV
    /// has it (not where no lines were counted), the summary (last: where it is, all is).
    pub(crate) fn result(
        &self,
        population: &BTreeMap<String, String>,
        front: &[FrontRow],
        coverage: &[CoverageRow],
        tracefile: &str,
        summary: &Summary,
    ) -> Result<(), RecordError> {
        let directory = self.directory();
        replace_population(directory, population)?;
        directory.write(names::FRONT, &table::whole(front, &directory.path(names::FRONT))?)?;
        directory
            .write(names::COVERAGE, &table::whole(coverage, &directory.path(names::COVERAGE))?)?;
        if !tracefile.is_empty() {
            directory.write(names::TRACEFILE, tracefile.as_bytes())?;
        }
        directory.write_json(names::SUMMARY, summary)
    }
}

/// Replaces the scripts of the population. Other files in its folder are kept.
fn replace_population(
    directory: &RunDirectory,
    population: &BTreeMap<String, String>,
) -> Result<(), RecordError> {
    let folder = directory.path(names::POPULATION);
    fs::create_dir_all(&folder).map_err(RecordError::write(&folder))?;
    for (name, script) in population {
        rendered::write_if_changed(&folder.join(name), script.as_bytes())?;
    }

    rendered::prune(&folder, &|name| population.contains_key(name), &is_numbered_script)
}

/// Whether this is the name that a run gives to the file of a script.
fn is_numbered_script(name: &str) -> bool {
    name.strip_suffix(".smt2").is_some_and(|it| it.len() >= 6 && it.parse::<u32>().is_ok())
}
