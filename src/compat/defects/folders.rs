//! The released way to keep candidates in the folders `candidates/` and `defects/` alone. The
//! program keeps them in its store.

use std::collections::BTreeMap;
use std::fs;
use std::path::{Path, PathBuf};

use crate::defects::oracle::performance::RunRow;
use crate::defects::reports::candidate::{DefectRecord, DefectState, candidate_report, runs_table};
use crate::defects::store::views::{CONFIRMATION, CONFIRMED, INSTANCE, RECORD, REPORT, RUNS};
use crate::support::storage::{RecordError, names, read_json, write_atomically};
pub use runs::{RunList, SearchRuns, read_confirmation};
use runs::{forget_confirmation, with_confirmation};

mod adoption;
mod recorder;
mod runs;

/// The folders of a run's candidates and defects.
#[derive(Debug)]
pub struct DefectStore {
    candidates: PathBuf,
    confirmed: PathBuf,
    defects: BTreeMap<u32, DefectRecord>,
}

/// What is written beside a suspicion when more of it is known.
#[derive(Clone, Copy, Debug, Default)]
pub struct Findings<'a> {
    /// The report in Markdown; none to leave the one that is there, with the reason in it.
    pub report: Option<&'a str>,
    /// The reduced script, which is the one that was confirmed.
    pub reduced: Option<&'a str>,
    /// Its pattern, as patterns are written.
    pub pattern: Option<&'a str>,
}

/// Why a suspicion is a defect that a triage has confirmed.
pub const BY_TRIAGE: &str = "confirmed by the triage";
/// What a candidate's report says until a confirmation has ended.
const NOT_CONFIRMED: &str = "Not confirmed yet.";

impl DefectStore {
    fn empty(candidates: &Path, confirmed: &Path) -> Self {
        DefectStore {
            candidates: candidates.to_owned(),
            confirmed: confirmed.to_owned(),
            defects: BTreeMap::new(),
        }
    }

    /// Opens the folders, or makes them, and reads what is there.
    fn open(candidates: &Path, confirmed: &Path) -> Result<Self, RecordError> {
        let mut store = DefectStore::empty(candidates, confirmed);
        for folder in [candidates, confirmed] {
            fs::create_dir_all(folder).map_err(RecordError::write(folder))?;
            for (found, record) in records_in(folder)? {
                store.settle(&record, &found)?;
                store.defects.insert(record.number, record);
            }
        }
        Ok(store)
    }

    /// Moves a suspicion's folder to where its state says it belongs.
    fn settle(&self, record: &DefectRecord, now: &Path) -> Result<(), RecordError> {
        let home = self.home(record.number, record.state);
        if home == now { Ok(()) } else { fs::rename(now, &home).map_err(RecordError::write(&home)) }
    }

    fn home(&self, number: u32, state: DefectState) -> PathBuf {
        let folder =
            if state == DefectState::Confirmed { &self.confirmed } else { &self.candidates };
        folder.join(format!("{number:03}"))
    }

    /// All suspicions, by number.
    pub fn all(&self) -> impl Iterator<Item = &DefectRecord> {
        self.defects.values()
    }

    /// How many are in this state.
    pub fn count(&self, state: DefectState) -> u64 {
        self.all().filter(|defect| defect.state == state).count() as u64
    }

    /// The folder of a suspicion.
    pub fn path(&self, number: u32) -> PathBuf {
        self.home(
            number,
            self.defects.get(&number).map_or(DefectState::Candidate, |record| record.state),
        )
    }

    /// Saves a new candidate, unless the individual is one already. The record's number is assigned
    /// here.
    fn add(
        &mut self,
        mut record: DefectRecord,
        instance: &str,
        runs: &SearchRuns<'_>,
    ) -> Result<(), RecordError> {
        // After damage to the log, the same number may be another script's
        if self.all().any(|defect| defect.id == record.id && defect.class == record.class) {
            return Ok(());
        }
        record.number = self.next_number();
        let folder = self.path(record.number);
        fs::create_dir_all(&folder).map_err(RecordError::write(&folder))?;
        write_atomically(&folder.join(INSTANCE), instance.as_bytes())?;
        let search = runs.result(&record);
        write_atomically(&folder.join(RUNS), runs_table(&search, std::iter::empty()).as_bytes())?;
        let report = candidate_report(
            &DefectRecord { reason: String::new(), ..record.clone() },
            &search,
            None,
            instance,
        );
        write_atomically(&folder.join(REPORT), report.as_bytes())?;
        write_state(&folder, &record)?;
        self.defects.insert(record.number, record);
        Ok(())
    }

    /// The script of a suspicion, in the target's dialect.
    ///
    /// # Errors
    /// [`RecordError::Read`].
    pub fn instance(&self, number: u32) -> Result<String, RecordError> {
        let path = self.path(number).join(INSTANCE);
        fs::read_to_string(&path).map_err(RecordError::read(&path))
    }

    /// The runs of a confirmation that was begun.
    ///
    /// # Errors
    /// [`RecordError::Read`].
    pub fn known_runs(&self, number: u32) -> Result<Vec<RunRow>, RecordError> {
        Ok(read_confirmation(&self.path(number))?.map(|(_, runs)| runs).unwrap_or_default())
    }

    /// The list of the runs of a confirmation of this suspicion's script as it was found, beginning
    /// with those `known`.
    fn run_list(&self, number: u32, known: &[RunRow]) -> Result<RunList, RecordError> {
        self.begin_confirmation(number, &self.instance(number)?)?;
        RunList::beginning_with(known, self.path(number).join(CONFIRMATION))
    }

    /// Begins, or goes on with, the confirmation of a script of this suspicion: the runs of just
    /// this script that need not be made again, and the list to which each is added when it ends.
    fn begin_confirmation(
        &self,
        number: u32,
        script: &str,
    ) -> Result<(Vec<RunRow>, RunList), RecordError> {
        let folder = self.path(number);
        let known = match read_confirmation(&folder)? {
            Some((confirmed, runs)) if confirmed == script => runs,
            _ => {
                forget_confirmation(&folder)?;
                write_atomically(&folder.join(CONFIRMED), script.as_bytes())?;
                Vec::new()
            }
        };
        let list = RunList::beginning_with(&known, folder.join(CONFIRMATION))?;
        Ok((known, list))
    }

    /// Records how a confirmation ended: the state, all runs, and what was found out. The list of
    /// the runs stays where they confirmed: a triage need not make them again.
    fn conclude(
        &mut self,
        number: u32,
        state: DefectState,
        reason: String,
        runs: &[RunRow],
        findings: Findings<'_>,
    ) -> Result<(), RecordError> {
        let Some(record) = self.defects.get(&number) else { return Ok(()) };
        let record = DefectRecord { state, reason, ..record.clone() };
        let folder = self.path(number);
        let path = folder.join(RUNS);
        write_atomically(&path, &with_confirmation(&path, runs)?)?;
        if findings.report.is_none() {
            let path = folder.join(REPORT);
            let before = fs::read_to_string(&path).map_err(RecordError::read(&path))?;
            let report =
                before.replace(NOT_CONFIRMED, &format!("Not confirmed: {}.", record.reason));
            write_atomically(&path, report.as_bytes())?;
        }
        write_findings(&folder, findings)?;
        write_state(&folder, &record)?;
        if state != DefectState::Confirmed {
            forget_confirmation(&folder)?;
        }
        self.settle(&record, &folder)?;
        self.defects.insert(number, record);
        Ok(())
    }

    /// Lets one folder of `defects/` be one distinct defect, which a triage has confirmed by these
    /// runs of its reduced script: that of suspicion `number`. The `others`, which are the same, go
    /// back to the candidates, with that as their reason.
    ///
    /// # Errors
    /// [`RecordError`] if something cannot be written.
    pub fn make_distinct(
        &mut self,
        number: u32,
        (findings, runs): (Findings<'_>, &[RunRow]),
        others: &[u32],
    ) -> Result<(), RecordError> {
        let Some(record) = self.defects.get(&number).cloned() else { return Ok(()) };
        let id = record.id;
        let folder = self.path(number);
        let path = folder.join(RUNS);
        write_atomically(&path, &with_confirmation(&path, runs)?)?;
        write_findings(&folder, findings)?;
        let reason = if record.state == DefectState::Confirmed {
            record.reason
        } else {
            BY_TRIAGE.to_owned()
        };
        self.change(DefectRecord { state: DefectState::Confirmed, reason, ..record })?;
        for other in others {
            self.demote(*other, format!("the same defect as individual {id}"))?;
        }
        Ok(())
    }

    /// Takes a defect, if it is one, back to the candidates, for this reason.
    ///
    /// # Errors
    /// [`RecordError`] if something cannot be written.
    pub fn demote(&mut self, number: u32, reason: String) -> Result<(), RecordError> {
        match self.defects.get(&number) {
            Some(record) if record.state == DefectState::Confirmed => self.change(DefectRecord {
                state: DefectState::Candidate,
                reason,
                ..record.clone()
            }),
            _ => Ok(()),
        }
    }

    /// Gives a suspicion another state, and its folder the place of it.
    fn change(&mut self, record: DefectRecord) -> Result<(), RecordError> {
        let folder = self.path(record.number);
        write_state(&folder, &record)?;
        self.settle(&record, &folder)?;
        self.defects.insert(record.number, record);
        Ok(())
    }
}

/// Opens the suspicions of the run in `root`, which nobody else works in.
///
/// # Errors
/// [`RecordError`] if they cannot be read.
pub fn open_defects(root: &Path) -> Result<DefectStore, RecordError> {
    DefectStore::open(&root.join(names::CANDIDATES), &root.join(names::DEFECTS))
}

/// The record of the suspicion in a folder; none if there is none.
///
/// # Errors
/// [`RecordError`] if it cannot be read.
pub fn read_defect(folder: &Path) -> Result<Option<DefectRecord>, RecordError> {
    read_json(&folder.join(RECORD))
}

fn write_findings(folder: &Path, findings: Findings<'_>) -> Result<(), RecordError> {
    let Findings { report, reduced, pattern } = findings;
    for (name, text) in [(REPORT, report), (names::REDUCED, reduced), (names::PATTERN, pattern)] {
        if let Some(text) = text {
            write_atomically(&folder.join(name), text.as_bytes())?;
        }
    }
    Ok(())
}

/// The suspicions in a folder, each with its own folder.
pub(super) fn records_in(folder: &Path) -> Result<Vec<(PathBuf, DefectRecord)>, RecordError> {
    let mut records = Vec::new();
    for entry in fs::read_dir(folder).map_err(RecordError::read(folder))? {
        let found = entry.map_err(RecordError::read(folder))?.path();
        let path = found.join(RECORD);
        // A folder without a state is what a killed process left; its number is used again.
        let Ok(bytes) = fs::read(&path) else { continue };
        let record =
            serde_json::from_slice(&bytes).map_err(|error| RecordError::damaged(&path, error))?;
        records.push((found, record));
    }
    Ok(records)
}

fn write_state(folder: &Path, record: &DefectRecord) -> Result<(), RecordError> {
    let path = folder.join(RECORD);
    let json =
        serde_json::to_vec_pretty(record).map_err(|error| RecordError::damaged(&path, error))?;
    write_atomically(&path, &json)
}

#[cfg(test)]
mod tests;
