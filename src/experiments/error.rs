//! What can go wrong with an experiment.

use std::path::PathBuf;

use crate::fuzzing::config::ConfigError;
use msf_solvers::solver::process::ProcessError;
use msf_support::storage::RecordError;

/// An experiment that cannot be read, run or tabulated.
#[derive(Debug, thiserror::Error)]
pub(crate) enum ExperimentError {
    /// A file is no TOML of our keys.
    #[error("{path}: {source}")]
    Parse { path: PathBuf, source: Box<toml::de::Error> },
    /// A spec that makes no sense.
    #[error("{path}: {reason}")]
    Spec { path: PathBuf, reason: String },
    #[error("there is no column `{name}`; choose from: {columns}")]
    NoColumn { name: String, columns: String },
    #[error("--columns and --spread are for the table `results`, which this experiment lacks")]
    NoResults,
    #[error("the experiment has no scale `{scale}`; it has {scales}: choose one with --scale")]
    NoScale { scale: String, scales: String },
    /// An arm's settings are out of range.
    #[error("arm `{arm}`: {source}")]
    Config { arm: String, source: ConfigError },
    /// An arm's hunts or triage cannot be.
    #[error("arm `{arm}`: {reason}")]
    Arm { arm: String, reason: String },
    /// The runs of an experiment of coverage, plants or reports cannot be.
    #[error("{0}")]
    Refused(String),
    /// What a run covered is not of the seeds, or the build of the solver, of the runs before it.
    #[error(
        "{path} used different seeds or a different solver build than the earlier runs: run the \
         experiment in a new folder"
    )]
    Mixed { path: PathBuf },
    #[error(
        "arm `{arm}` would never end: give `solver-budget`, `budget`, `evaluations` or \
         `generations`"
    )]
    Endless { arm: String },
    #[error("an experiment needs 1 repeat or more")]
    NoRepeats,
    /// The last repeats would have no seed of their own.
    #[error("{repeats} repeats from seed {seed} on would overflow the seed; give a smaller seed")]
    Seed { seed: u64, repeats: u32 },
    #[error("the experiment has {count} tasks, numbered from 0; there is no task {index}")]
    NoTask { index: usize, count: usize },
    #[error(
        "the experiment has no run `{name}`; a run is named ARM/NNN or ARM/DEFECT/NNN, such as \
         default/001, and `experiment status --json` lists them"
    )]
    NoSuchRun { name: String },
    #[error(
        "{path} is not an experiment: it has no experiment.toml; `experiment run SPEC --out \
         {path}` makes one"
    )]
    NotAnExperiment { path: PathBuf },
    /// The folder holds no experiment, but is not empty; nothing in it was touched.
    #[error("{path} holds something other than an experiment; choose another folder for --out")]
    Occupied { path: PathBuf },
    #[error("{path} holds an experiment that differs in {what}; choose another folder for --out")]
    Differs { path: PathBuf, what: String },
    #[error("no run in {path} is finished yet; see `experiment status`")]
    NothingFinished { path: PathBuf },
    #[error(
        "no program named {program} on the PATH: run this on a machine of the cluster where jobs \
         are submitted, or use --engine local"
    )]
    NoSlurm { program: String },
    /// A text that would end its line in the head of a batch script, so that the shell would run
    /// the rest.
    #[error("{0:?} cannot be passed to Slurm: remove its line breaks and other control characters")]
    NotOneLine(String),
    #[error("Slurm's {program} failed: {reason}")]
    Slurm { program: String, reason: String },
    /// The record of jobs is not what we wrote.
    #[error(
        "{path} is damaged: {source}; see `squeue --me` for remaining jobs, then delete the file"
    )]
    Jobs { path: PathBuf, source: serde_json::Error },
    #[error("another `experiment` command is submitting jobs of {path} now; wait until it is done")]
    Submitting { path: PathBuf },
    /// A file cannot be read or written.
    #[error(transparent)]
    Record(#[from] RecordError),
    /// This program could not be started again for a run.
    #[error(transparent)]
    Process(#[from] ProcessError),
}
