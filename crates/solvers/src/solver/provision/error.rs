//! What can go wrong when a solver is got or looked for, and what the user can do about it.

use std::io;
use std::path::{Path, PathBuf};

use crate::solver::process::ProcessError;
use crate::solver::profile::{ProfileError, SpecError, Version};

/// Why a solver could not be got, or found.
#[derive(Debug, thiserror::Error)]
pub enum ProvisionError {
    /// No place for the cache.
    #[error("no cache folder: set MULSTRINGFUZZ_CACHE, XDG_CACHE_HOME or HOME")]
    NoCache,
    /// It has not been set up.
    #[error("{spec} is not installed; run: mulstringfuzz setup \"{spec}\"")]
    NotInstalled {
        /// The solver.
        spec: String,
    },
    /// Its source can be had in one version only.
    #[error("{name} can only be built in version {only}, not {asked}")]
    OneVersion {
        /// The solver.
        name: String,
        /// The version that there is.
        only: &'static str,
        /// The version asked for.
        asked: Version,
    },
    /// The profile is wrong or unknown.
    #[error(transparent)]
    Profile(#[from] ProfileError),
    /// A program that setup needs is missing.
    #[error(
        "{program} is needed to {purpose}; on Debian or Ubuntu, run as root: apt-get install \
         {packages}"
    )]
    MissingProgram {
        /// The program.
        program: String,
        /// What for.
        purpose: String,
        /// The Debian packages that bring it.
        packages: String,
    },
    /// A program that setup needs failed.
    #[error("{purpose} failed ({exit}): {output}")]
    ToolFailed {
        /// What it was to do.
        purpose: String,
        /// How it ended.
        exit: String,
        /// The end of what it printed.
        output: String,
    },
    /// A download is not what it should be.
    #[error(
        "{file} has SHA-256 {actual} instead of {expected}: the download is damaged or has been \
         tampered with"
    )]
    WrongHash {
        /// The downloaded file's name.
        file: String,
        /// What it should be.
        expected: String,
        /// What it is.
        actual: String,
    },
    /// The package does not hold the executable.
    #[error("{package} holds no executable {executable}")]
    NoExecutable {
        /// The package.
        package: String,
        /// The executable's name.
        executable: String,
    },
    /// The package has no command, and no library that one could be made with.
    #[error(
        "{package} contains neither the command {command} nor a C interface to build one from \
         (none of its libraries has the function {function}): expected a newer version"
    )]
    NoInterface {
        /// The package.
        package: String,
        /// The command.
        command: String,
        /// The function that is not there.
        function: &'static str,
    },
    /// The solver does not tell its version, or another than was asked for.
    #[error("{executable} says it is {actual} instead of version {expected}")]
    WrongVersion {
        /// The executable.
        executable: String,
        /// The version asked for.
        expected: String,
        /// What it printed.
        actual: String,
    },
    /// The solver failed its self-test.
    #[error(
        "{spec} does not work: it answers {answer} to {what}{}",
        hint.map_or_default(|hint| format!("; {hint}"))
    )]
    Unhealthy {
        /// The solver.
        spec: String,
        /// What it was asked.
        what: &'static str,
        /// What it answered.
        answer: String,
        /// What the user can do, where there is something.
        hint: Option<&'static str>,
    },
    /// An executable does not say which solver it is.
    #[error(
        "cannot tell which solver {path} is (it prints {printed:?} as its version): say which \
         known solver it is like, \"{path} like=NAME\" or like=NAME@VERSION, or describe it in a \
         file of profiles (--profiles FILE)"
    )]
    UnknownExecutable {
        /// The executable.
        path: String,
        /// What it prints.
        printed: String,
    },
    /// What an executable is said to be like is no solver's name.
    #[error("{path}: {source}")]
    NotALikeness {
        /// The executable.
        path: String,
        /// What is wrong with the name.
        source: SpecError,
    },
    /// The user interrupted the setup: what is done of it is kept.
    #[error("interrupted; run setup again to continue")]
    Interrupted,
    /// The user interrupted while a solver showed that it works.
    #[error("interrupted")]
    InterruptedProbe,
    /// A process could not be run.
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
    Files {
        /// The file or folder.
        path: PathBuf,
        /// The system's reason.
        source: io::Error,
    },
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
