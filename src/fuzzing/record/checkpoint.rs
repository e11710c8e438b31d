//! The checkpoint file: one frame, replaced atomically after each generation.

use std::path::Path;

use super::format::CheckpointRecord;
use super::frame;
use msf_support::storage::{RecordError, RunDirectory, if_there, names};

/// A checkpoint as it lies in the file: the state, and the encoded archive.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Checkpoint {
    pub record: CheckpointRecord,
    /// [`Archive::encode`](msf_solvers::coverage::Archive::encode) of the archive.
    pub archive: Vec<u8>,
}

impl Checkpoint {
    pub(super) fn write(&self, directory: &RunDirectory) -> Result<(), RecordError> {
        let path = directory.path(names::CHECKPOINT);
        let head =
            serde_json::to_vec(&self.record).map_err(|error| RecordError::damaged(&path, error))?;
        directory.write(names::CHECKPOINT, &frame::encode(&head, &self.archive))
    }

    /// Reads the checkpoint; `None` if there is none.
    pub(crate) fn read(path: &Path) -> Result<Option<Self>, RecordError> {
        let Some(bytes) = if_there(path, std::fs::read)? else { return Ok(None) };
        let (head, archive, _) = frame::decode(&bytes)
            .ok_or_else(|| RecordError::damaged(path, "its checksum is wrong"))?;
        let record =
            serde_json::from_slice(head).map_err(|error| RecordError::damaged(path, error))?;
        Ok(Some(Checkpoint { record, archive: archive.to_vec() }))
    }
}
