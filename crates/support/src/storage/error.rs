//! What can go wrong with a run directory.

use std::io;
use std::path::{Path, PathBuf};

/// A run directory that cannot be made, read or written.
#[derive(Debug, thiserror::Error)]
pub enum RecordError {
    /// The folder already holds something; nothing in it was touched.
    #[error(
        "{path} already exists; continue that run with --resume {path}, or choose another folder \
         for --out"
    )]
    Exists { path: PathBuf },
    #[error("{path} is not a run directory: it has no {missing}")]
    NotARun { path: PathBuf, missing: &'static str },
    #[error("{path} is in use by process {process}")]
    Locked {
        path: PathBuf,
        /// The other process's number, as it wrote it.
        process: String,
    },
    /// A result could not be written. What was written before is intact.
    #[error("cannot write {path}: {source}")]
    Write { path: PathBuf, source: io::Error },
    #[error("cannot read {path}: {source}")]
    Read { path: PathBuf, source: io::Error },
    /// A file is there, but it does not hold what we wrote.
    #[error("{path} is damaged: {reason}")]
    Damaged { path: PathBuf, reason: String },
    /// A replay needs an evaluation that was not recorded.
    #[error(
        "{path} holds no evaluation of script {id} (generation {generation}): a replay cannot \
         run solvers"
    )]
    NotRecorded { path: PathBuf, id: u32, generation: u32 },
    /// A replay needs a similarity that was not recorded.
    #[error("{path} holds no similarity of scripts {one} and {other}: a replay cannot run solvers")]
    NoSimilarity { path: PathBuf, one: u32, other: u32 },
}

impl RecordError {
    /// Whether results could not be written, which has an exit code of its own.
    pub fn is_write(&self) -> bool {
        matches!(self, RecordError::Write { .. })
    }

    pub fn write(path: &Path) -> impl FnOnce(io::Error) -> RecordError + '_ {
        move |source| RecordError::Write { path: path.to_owned(), source }
    }

    pub fn read(path: &Path) -> impl FnOnce(io::Error) -> RecordError + '_ {
        move |source| RecordError::Read { path: path.to_owned(), source }
    }

    pub fn damaged(path: &Path, reason: impl std::fmt::Display) -> RecordError {
        RecordError::Damaged { path: path.to_owned(), reason: reason.to_string() }
    }
}
