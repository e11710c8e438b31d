//! What can go wrong when a solver is got or looked for, and what the user can do about it.

use std::io;
use std::path::{Path, PathBuf};

use crate::solver::process::ProcessError;
use crate::solver::profile::{ProfileError, SpecError, Version};

/// Why a solver could not be got, or found.
#[derive(Debug, thiserror::Error)]
pub enum ProvisionError {
    #[error("no cache folder: set MULSTRINGFUZZ_CACHE, XDG_CACHE_HOME or HOME")]
    NoCache,
    #[error("{spec} is not installed; run: mulstringfuzz setup \"{spec}\"")]
    NotInstalled { spec: String },
    /// Its source can be had in one version only.
    #[error("{name} can only be built in version {only}, not {asked}")]
    OneVersion { name: String, only: &'static str, asked: Version },
    #[error(transparent)]
    Profile(#[from] ProfileError),
    #[error(
        "{program} is needed to {purpose}; on Debian or Ubuntu, run as root: apt-get install \
         {packages}"
    )]
    MissingProgram { program: String, purpose: String, packages: String },
    /// A program that setup needs failed.
    #[error("{purpose} failed ({exit}): {output}")]
    ToolFailed {
        purpose: String,
        exit: String,
        /// The end of what it printed.
        output: String,
    },
    #[error(
        "{file} has SHA-256 {actual} instead of {expected}: the download is damaged or has been \
         tampered with"
    )]
    WrongHash { file: String, expected: String, actual: String },
    #[error("{package} holds no executable {executable}")]
    NoExecutable { package: String, executable: String },
    /// The package has no command, and no library that one could be made with.
    #[error(
        "{package} contains neither the command {command} nor a C interface to build one from \
         (none of its libraries has the function {function}): expected a newer version"
    )]
    NoInterface { package: String, command: String, function: &'static str },
    /// The solver does not tell its version, or another than was asked for.
    #[error("{executable} says it is {actual} instead of version {expected}")]
    WrongVersion { executable: String, expected: String, actual: String },
    /// The solver failed its self-test.
    #[error(
        "{spec} does not work: it answers {answer} to {what}{}",
        hint.map_or_default(|hint| format!("; {hint}"))
    )]
    Unhealthy {
        spec: String,
        what: &'static str,
        answer: String,
        /// What the user can do, where there is something.
        hint: Option<&'static str>,
    },
    #[error(
        "cannot tell which solver {path} is (it prints {printed:?} as its version): say which \
         known solver it is like, \"{path} like=NAME\" or like=NAME@VERSION, or describe it in a \
         file of profiles (--profiles FILE)"
    )]
    UnknownExecutable { path: String, printed: String },
    /// What an executable is said to be like is no solver's name.
    #[error("{path}: {source}")]
    NotALikeness { path: String, source: SpecError },
    /// The user interrupted the setup: what is done of it is kept.
    #[error("interrupted; run setup again to continue")]
    Interrupted,
    /// The user interrupted while a solver showed that it works.
    #[error("interrupted")]
    InterruptedProbe,
    #[error(transparent)]
    Process(#[from] ProcessError),
    /// A file could not be read or written.
    #[error(
        "{}: {source}{}",
        path.display(),
        if matches!(source.kind(), io::ErrorKind::StorageFull) {
            " (free some space, then run setup again)"
        } else { "" }
    )]
    Files { path: PathBuf, source: io::Error },
}

impl ProvisionError {
    /// A file at `path` could not be read or written.
    pub(super) fn files(path: &Path) -> impl Fn(io::Error) -> Self + Copy {
        move |source| ProvisionError::Files { path: path.to_owned(), source }
    }

    pub(super) fn tool_failed(purpose: &str, exit: &str, output: String) -> Self {
        ProvisionError::ToolFailed { purpose: purpose.to_owned(), exit: exit.to_owned(), output }
    }
}
