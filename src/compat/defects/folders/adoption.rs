//! Takes over the folders of another run. A folder's `defect.json` is written before the folder
//! moves, so that opening the run completes a move that a kill has cut short.

use std::collections::BTreeMap;
use std::fs;
use std::path::{Path, PathBuf};

use super::{DefectStore, records_in, write_state};
use crate::defects::reports::candidate::DefectRecord;
use crate::defects::store::views::INSTANCE;
use crate::fuzzing::record::copy;
use crate::support::storage::RecordError;

impl DefectStore {
    /// Gives the folder with this number a new one.
    fn free(&mut self, number: u32) -> Result<(), RecordError> {
        let (folder, next) = (self.path(number), self.next_number());
        if let Some(record) = self.defects.remove(&number) {
            let record = DefectRecord { number: next, ..record };
            write_state(&folder, &record)?;
            self.settle(&record, &folder)?;
            self.defects.insert(next, record);
            return Ok(());
        }
        // A killed process may have left a folder without a state.
        if folder.exists() { remove(&folder) } else { Ok(()) }
    }

    pub(super) fn next_number(&self) -> u32 {
        self.defects.last_key_value().map_or(1, |(number, _)| number + 1)
    }

    /// Replaces our folders by those of another run that have the same individual and script, with
    /// their numbers.
    pub(super) fn adopt(&mut self, folders: &[PathBuf]) -> Result<(), RecordError> {
        // With the script, because numbers of individuals are used again after damage to a log.
        let ours = self
            .all()
            .map(|record| Ok(((record.id, self.instance(record.number)?), record.number)));
        let ours: BTreeMap<(u32, String), u32> = ours.collect::<Result<_, RecordError>>()?;
        let mut adopted = Vec::new();
        for folder in folders {
            for (home, other) in records_in(folder)? {
                let text = fs::read_to_string(home.join(INSTANCE))
                    .map_err(RecordError::read(&home.join(INSTANCE)))?;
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
