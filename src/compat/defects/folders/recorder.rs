//! The released methods by which a [`Recorder`] changes the folders.

use std::path::Path;

use super::{DefectStore, Findings, RunList, SearchRuns, open_defects};
use crate::defects::oracle::performance::RunRow;
use crate::defects::reports::candidate::{DefectRecord, DefectState};
use crate::fuzzing::record::{Recorder, copy};
use crate::support::storage::{RecordError, names};

#[cfg_attr(test, deprecated = "only for users of a release")]
impl Recorder {
    fn opened(&self) -> Result<&DefectStore, RecordError> {
        if let Some(folders) = self.folders.get() {
            return Ok(folders);
        }
        let folders = open_defects(self.directory().root())?;
        Ok(self.folders.get_or_init(|| folders))
    }

    fn change(
        &mut self,
        change: impl FnOnce(&mut DefectStore) -> Result<(), RecordError>,
    ) -> Result<(), RecordError> {
        self.opened()?;
        self.folders.get_mut().map_or(Ok(()), change)
    }

    /// The suspicions so far; none if their folders cannot be read.
    pub fn defects(&self) -> &DefectStore {
        self.opened().unwrap_or_else(|_| {
            let [candidates, defects] =
                [names::CANDIDATES, names::DEFECTS].map(|name| self.directory().path(name));
            self.folders.get_or_init(|| DefectStore::empty(&candidates, &defects))
        })
    }

    /// Saves a candidate.
    ///
    /// # Errors
    /// [`RecordError::Write`].
    pub fn candidate(
        &mut self,
        record: DefectRecord,
        instance: &str,
        runs: &SearchRuns<'_>,
    ) -> Result<(), RecordError> {
        self.change(|folders| folders.add(record, instance, runs))
    }

    /// Takes over how the confirmations of the run in `root` ended, whose evaluations this run
    /// repeats.
    ///
    /// # Errors
    /// [`RecordError`] if they cannot be read, or written here.
    pub fn adopt_confirmations(&mut self, root: &Path) -> Result<(), RecordError> {
        if root == self.directory().root() {
            return Ok(());
        }
        if root.join(names::STORE).is_file() {
            copy(&root.join(names::STORE), &self.directory().path(names::STORE))?;
        }
        self.change(|folders| {
            folders.adopt(&[root.join(names::CANDIDATES), root.join(names::DEFECTS)])
        })
    }

    /// Begins, or goes on with, the confirmation of a script of a suspicion: the runs that need not
    /// be made again, and the list for the others.
    ///
    /// # Errors
    /// [`RecordError::Read`], [`RecordError::Write`].
    pub fn begin_confirmation(
        &self,
        number: u32,
        script: &str,
    ) -> Result<(Vec<RunRow>, RunList), RecordError> {
        self.opened()?.begin_confirmation(number, script)
    }

    /// Opens the list of the runs that confirm a suspicion's script as it was found.
    ///
    /// # Errors
    /// [`RecordError::Read`], [`RecordError::Write`].
    pub fn confirmation(&self, number: u32, known: &[RunRow]) -> Result<RunList, RecordError> {
        self.opened()?.run_list(number, known)
    }

    /// Records how a confirmation ended.
    ///
    /// # Errors
    /// [`RecordError::Write`].
    pub fn conclude(
        &mut self,
        number: u32,
        state: DefectState,
        reason: String,
        runs: &[RunRow],
        findings: Findings<'_>,
    ) -> Result<(), RecordError> {
        self.change(|folders| folders.conclude(number, state, reason, runs, findings))
    }
}
