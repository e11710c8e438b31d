//! Reads what a run recorded, also while another process still writes it.

use std::collections::BTreeMap;
use std::fs;
use std::path::{Path, PathBuf};

use serde::Deserialize;

use super::checkpoint::Checkpoint;
use super::format::{DefectRecord, DefectState, Spent, Summary};
use crate::defects::store::views::{RECORD, RUNS, SCRIPT};
use msf_support::order::Order;
use msf_support::storage::{RecordError, names, read_json};

/// The summary of a run; `None` while it has none.
pub(crate) fn read_summary(root: &Path) -> Result<Option<Summary>, RecordError> {
    read_json(&root.join(names::SUMMARY))
}

/// What a search of only templates has used. Other runs have that in their log.
pub(crate) fn read_clock(root: &Path) -> Option<Spent> {
    read_json(&root.join(names::CLOCK)).ok()?
}

/// The scripts of the final population, by their numbers.
pub(crate) fn read_population(root: &Path) -> Result<BTreeMap<u32, PathBuf>, RecordError> {
    let folder = root.join(names::POPULATION);
    let mut scripts = BTreeMap::new();
    for entry in fs::read_dir(&folder).map_err(RecordError::read(&folder))? {
        let path = entry.map_err(RecordError::read(&folder))?.path();
        let number =
            path.file_stem().and_then(|stem| stem.to_str()).and_then(|stem| stem.parse().ok());
        scripts.extend(number.map(|number| (number, path)));
    }
    Ok(scripts)
}

/// The numbers of the scripts in the population: of the final one if the run `is_over`, else of
/// the last checkpoint.
pub(crate) fn read_members(root: &Path, is_over: bool) -> Result<Vec<u32>, RecordError> {
    if is_over {
        return Ok(read_population(root)?.into_keys().collect());
    }
    let checkpoint = Checkpoint::read(&root.join(names::CHECKPOINT))?;
    let members = checkpoint.map_or_default(|state| state.record.population);
    Ok(members.iter().map(|member| member.id).collect())
}

/// A suspicion with what its folder holds.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct RecordedDefect {
    pub folder: PathBuf,
    /// Where the suspicion stands.
    pub record: DefectRecord,
    /// The script as it was found, in the target's dialect.
    pub script: String,
    /// Its reduced form, if that is what was confirmed.
    pub reduced: Option<String>,
    /// All runs: of the script as it was found those of the search, and those that confirm of the
    /// reduced form if there is one.
    pub runs: Vec<DefectRun>,
}

/// A row of a suspicion's `runs.csv`, as far as readers need it. Times are CPU seconds.
#[derive(Clone, Debug, PartialEq, Deserialize)]
pub(crate) struct DefectRun {
    pub purpose: String,
    pub solver: String,
    pub limit_seconds: f64,
    pub answer: String,
    pub cpu_seconds: f64,
}

/// All suspicions, by number. Nothing is changed, so that another process may still work in the
/// directory.
pub(crate) fn read_defects(root: &Path) -> Result<Vec<RecordedDefect>, RecordError> {
    let mut defects = Vec::new();
    for (folder, record) in read_records(root)? {
        match RecordedDefect::read(&folder, record) {
            // The run has just renumbered it.
            Err(_) if !folder.exists() => {}
            defect => defects.push(defect?),
        }
    }
    Ok(defects)
}

impl RecordedDefect {
    fn read(folder: &Path, record: DefectRecord) -> Result<Self, RecordError> {
        let path = folder.join(SCRIPT);
        let script = fs::read_to_string(&path).map_err(RecordError::read(&path))?;
        let reduced = fs::read_to_string(folder.join(names::REDUCED)).ok();
        let reduced = reduced.filter(|_| record.state == DefectState::Confirmed);
        let path = folder.join(RUNS);
        let table = fs::read(&path).map_err(RecordError::read(&path))?;
        let mut reader = csv::ReaderBuilder::new().flexible(true).from_reader(table.as_slice());
        let runs: Result<Vec<DefectRun>, csv::Error> = reader.deserialize().collect();
        let runs = runs.map_err(|error| RecordError::damaged(&path, error))?;
        Ok(RecordedDefect { folder: folder.to_owned(), record, script, reduced, runs })
    }
}

/// The folders of a run's defects and candidates with their records, by number.
pub(crate) fn read_records(root: &Path) -> Result<Vec<(PathBuf, DefectRecord)>, RecordError> {
    let mut records = Vec::new();
    for home in [names::DEFECTS, names::CANDIDATES]
        .map(|name| root.join(name))
        .iter()
        .filter(|home| home.is_dir())
    {
        for entry in fs::read_dir(home).map_err(RecordError::read(home))? {
            let folder = entry.map_err(RecordError::read(home))?.path();
            let path = folder.join(RECORD);
            // A folder without a record is the user's, or was left by a killed run of an older
            // release.
            let Ok(json) = fs::read(&path) else { continue };
            let record: DefectRecord = serde_json::from_slice(&json)
                .map_err(|error| RecordError::damaged(&path, error))?;
            records.push((folder, record));
        }
    }
    records.order_by_key(|(_, record)| record.number);
    Ok(records)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::fuzzing::record::format::ResultRow;
    use msf_support::storage::{read_last_row, read_rows};

    const HEADER: &str = "id,limit_seconds,target_result,target_seconds,target_memory_bytes,\
                          reference_result,reference_seconds,reference_memory_bytes\n";

    #[test]
    fn a_row_that_is_being_written_is_left_out_and_one_that_is_wrong_is_an_error() {
        let folder = tempfile::tempdir().unwrap();
        let path = folder.path().join(names::RESULT_SET);
        assert_eq!(read_rows::<ResultRow>(&path).unwrap(), []);
        fs::write(&path, format!("{HEADER}7,10,timeout,10.01,5,unsat,0.02,6\n8,10,sa")).unwrap();
        let rows: Vec<ResultRow> = read_rows(&path).unwrap();
        assert_eq!((rows.len(), rows[0].id, rows[0].target_seconds), (1, 7, 10.01));
        fs::write(&path, format!("{HEADER}seven,10,timeout,10.01,5,unsat,0.02,6\n")).unwrap();
        assert!(
            read_rows::<ResultRow>(&path)
                .unwrap_err()
                .to_string()
                .contains("result_set.csv is damaged")
        );
    }

    #[test]
    fn the_last_whole_row_is_found_in_short_and_long_tables() {
        let folder = tempfile::tempdir().unwrap();
        let path = folder.path().join(names::RESULT_SET);
        let last = || read_last_row::<ResultRow>(&path).unwrap().map(|row| row.id);
        assert_eq!(last(), None);
        fs::write(&path, HEADER).unwrap();
        assert_eq!(last(), None);
        for count in [1, 3, 2_000, 10_000] {
            let rows: Vec<String> =
                (1..=count).map(|id| format!("{id},10,timeout,10.01,5,unsat,0.02,6\n")).collect();
            fs::write(&path, format!("{HEADER}{}99999,10,tim", rows.concat())).unwrap();
            assert_eq!(last(), Some(count), "{count} rows");
        }
    }

    #[test]
    fn a_run_without_a_summary_is_no_error() {
        let folder = tempfile::tempdir().unwrap();
        assert_eq!(read_summary(folder.path()).unwrap(), None);
        fs::write(folder.path().join(names::SUMMARY), "{").unwrap();
        assert!(read_summary(folder.path()).is_err());
    }
}
