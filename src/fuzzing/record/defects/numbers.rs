//! Candidates and defects share one range of numbers, and the defects have the lowest. A folder's `defect.json` is written
//! before the folder moves, so that opening the run completes a move that a kill has cut short.

use std::collections::BTreeMap;
use std::fs;
use std::path::{Path, PathBuf};

use super::super::copy::copy;
use super::super::format::{DefectRecord, DefectState};
use super::runs::{CONFIRMATION, CONFIRMED, with_confirmation};
use super::{DefectStore, INSTANCE, REPORT, RUNS, records_in, write_state};
use crate::defects::oracle::performance::RunRow;
use crate::support::markdown::plain;
use crate::support::storage::RecordError;
use crate::support::storage::rendered::write_if_changed;

impl DefectStore {
    /// Gives a candidate, or a copy of a folder, the number `to`. The candidate that has this number gets a new one.
    pub(crate) fn renumber(&mut self, from: u32, to: u32, is_copied: bool) -> Result<(), RecordError> {
        let Some(record) = self.defects.get(&from).filter(|_| from != to).cloned() else { return Ok(()) };
        self.free(to)?;
        let (mut folder, mut record) = (self.path(from), DefectRecord { number: to, ..record });
        if is_copied {
            let target = self.path(to);
            fs::create_dir_all(&target).map_err(RecordError::write(&target))?;
            [INSTANCE, RUNS, REPORT].into_iter().try_for_each(|name| copy(&folder.join(name), &target.join(name)))?;
            (folder, record.state) = (target, DefectState::Candidate);
        } else {
            self.defects.remove(&from);
        }
        write_state(&folder, &record)?;
        self.settle(&record, &folder)?;
        self.defects.insert(to, record);
        Ok(())
    }

    fn free(&mut self, number: u32) -> Result<(), RecordError> {
        if self.defects.contains_key(&number) {
            return self.renumber(number, self.next_number(), false);
        }
        // A killed process may have left a folder without a state.
        let folder = self.path(number);
        if folder.exists() { remove(&folder) } else { Ok(()) }
    }

    pub(super) fn next_number(&self) -> u32 {
        self.defects.last_key_value().map_or(1, |(number, _)| number + 1)
    }

    /// Says what became of a candidate, with the runs of its confirmation if it had one.
    pub(crate) fn restate(&mut self, record: DefectRecord, runs: &[RunRow]) -> Result<(), RecordError> {
        let [table, report] = [RUNS, REPORT].map(|name| self.path(record.number).join(name));
        if !runs.is_empty() {
            write_if_changed(&table, &with_confirmation(&table, runs)?)?;
        }
        let text = fs::read_to_string(&report).unwrap_or_default();
        if let Some((before, rest)) = text.split_once("Not confirmed").filter(|_| text.starts_with("# Candidate")) {
            let after = &rest[rest.find("\n\n```").unwrap_or(rest.len())..];
            write_if_changed(&report, format!("{before}Not confirmed: {}.{after}", plain(&record.reason)).as_bytes())?;
        }
        self.change(record)
    }

    /// Makes a folder that of a defect, which these runs of this script have confirmed.
    pub(crate) fn confirm(&mut self, number: u32, script: &str, runs: &[RunRow]) -> Result<(), RecordError> {
        let (folder, Some(record)) = (self.path(number), self.defects.get(&number)) else { return Ok(()) };
        if !runs.is_empty() {
            let lines = runs.iter().filter_map(|run| serde_json::to_string(run).ok());
            write_if_changed(&folder.join(CONFIRMED), script.as_bytes())?;
            write_if_changed(
                &folder.join(CONFIRMATION),
                lines.fold(String::new(), |text, line| text + &line + "\n").as_bytes(),
            )?;
            write_if_changed(&folder.join(RUNS), &with_confirmation(&folder.join(RUNS), runs)?)?;
        }
        if record.state == DefectState::Confirmed {
            return Ok(());
        }
        self.change(DefectRecord { state: DefectState::Confirmed, reason: "confirmed".to_owned(), ..record.clone() })
    }

    /// Replaces our folders by those of another run that have the same individual and script, with their numbers.
    pub(in crate::fuzzing::record) fn adopt(&mut self, folders: &[PathBuf]) -> Result<(), RecordError> {
        // With the script, because numbers of individuals are used again after damage to a log.
        let ours = self.all().map(|record| Ok(((record.id, self.instance(record.number)?), record.number)));
        let ours: BTreeMap<(u32, String), u32> = ours.collect::<Result<_, RecordError>>()?;
        let mut adopted = Vec::new();
        for folder in folders {
            for (home, other) in records_in(folder)? {
                let text = fs::read_to_string(home.join(INSTANCE)).map_err(RecordError::read(&home.join(INSTANCE)))?;
                let Some(number) = ours.get(&(other.id, text)) else { continue };
                let replaced = self.path(*number);
                if self.defects.remove(number).is_some() {
                    remove(&replaced)?;
                }
                adopted.push((home, other));
            }
        }
        for (home, record) in adopted {
            self.free(record.number)?;
            copy(&home, &self.home(record.number, record.state))?;
            self.defects.insert(record.number, record);
        }
        Ok(())
    }
}

fn remove(folder: &Path) -> Result<(), RecordError> {
    fs::remove_dir_all(folder).map_err(RecordError::write(folder))
}
