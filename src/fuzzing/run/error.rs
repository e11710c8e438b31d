//! What can stop a run besides its stop reasons.

use crate::defects::oracle::OracleError;
use msf_solvers::evaluate::EvaluateError;
use msf_support::storage::RecordError;

/// Our own fault, or the machine's; never a solver's failure, which is data.
#[derive(Debug, thiserror::Error)]
pub(crate) enum FuzzRunError {
    /// The record could not be written or read.
    #[error(transparent)]
    Record(#[from] RecordError),
    /// A solver could not be run at all.
    #[error(transparent)]
    Evaluate(#[from] EvaluateError),
    /// A confirmation could not be run at all.
    #[error(transparent)]
    Oracle(#[from] OracleError),
    /// The checkpoint is whole, but it does not fit the rest of the record.
    #[error("the checkpoint does not fit the record: {0}")]
    Checkpoint(String),
}

impl FuzzRunError {
    /// The error as the cause that it is, which the exit code depends on.
    pub(crate) fn into_cause(self) -> anyhow::Error {
        match self {
            FuzzRunError::Record(error) => error.into(),
            FuzzRunError::Evaluate(error) => error.into(),
            FuzzRunError::Oracle(error) => error.into(),
            error @ FuzzRunError::Checkpoint(_) => error.into(),
        }
    }
}
