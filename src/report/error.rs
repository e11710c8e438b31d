//! What can stop a report.

use std::path::PathBuf;

use super::figure::ExportError;
use crate::experiments::ExperimentError;
use crate::fuzzing::config::ConfigError;
use msf_support::storage::RecordError;

#[derive(Debug, thiserror::Error)]
pub(crate) enum ReportError {
    #[error(
        "{path} is neither a run directory (with config.toml and evaluations.csv), a folder \
         of those, nor an experiment (with runs/ARM/NNN); a triage has its reports in triage.md, a hunt in \
         findings/, and a comparison in compare.html"
    )]
    NotResults { path: PathBuf },
    #[error(
        "{path} holds no started run: expected run directories runs/ARM/NNN with evaluations.csv"
    )]
    NoRuns { path: PathBuf },
    /// An experiment whose runs have no generations to plot.
    #[error(
        "{path} is an experiment of {what}, which has no plots: `experiment tables {path}` has \
         its tables"
    )]
    NoPlots { path: PathBuf, what: &'static str },
    /// A file of a run cannot be read, or the report cannot be written.
    #[error("{0}")]
    Record(#[from] RecordError),
    /// A run's configuration cannot be read.
    #[error("{0}")]
    Config(#[from] ConfigError),
    #[error("{0}")]
    Experiment(#[from] ExperimentError),
    /// A picture cannot be made.
    #[error(transparent)]
    Export(#[from] ExportError),
    #[error("there is no arm `{name}` with a run; choose from: {arms}")]
    NoArm { name: String, arms: String },
    #[error(
        "{path} was not written by `report`, and stays as it is: move it, or give another --out"
    )]
    Foreign { path: PathBuf },
}
