//! Errors that decide an exit code, wherever they arise.

use std::path::PathBuf;

/// The bad input has been told to the user already; only the exit code is left to say.
#[derive(Debug, thiserror::Error)]
#[error("bad input")]
pub struct AlreadyReported;

/// A process of this program that did a part of the work failed: its exit code is ours.
#[derive(Debug, thiserror::Error)]
#[error("{message}")]
pub struct ChildFailed {
    /// What failed, why, and what to do.
    pub message: String,
    /// Its exit code; none if a signal ended it.
    pub code: Option<i32>,
}

/// A solver that was asked for cannot be used; says which, and why.
#[derive(Debug, thiserror::Error)]
#[error("{0}")]
pub struct SolverUnusable(pub String);

/// A result could not be written where the user wants it.
#[derive(Debug, thiserror::Error)]
#[error("cannot write {}", path.display())]
pub struct NotWritten {
    /// The file or folder.
    pub path: PathBuf,
    /// The system's reason.
    pub source: std::io::Error,
}

/// An error and its causes in one line, without what a cause says again.
pub fn message(error: &anyhow::Error) -> String {
    error.chain().fold(String::new(), |said, cause| {
        let next = cause.to_string();
        match said.as_str() {
            "" => next,
            said if said.contains(&next) => said.to_owned(),
            said => format!("{said}: {next}"),
        }
    })
}
