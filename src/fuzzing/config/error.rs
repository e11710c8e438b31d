//! What can be wrong with a configuration.

use std::path::PathBuf;

/// What is wrong with a configuration.
#[derive(Debug, thiserror::Error)]
pub(crate) enum ConfigError {
    /// The file cannot be read.
    #[error("cannot read the configuration {path}: {source}")]
    Read {
        /// The file.
        path: PathBuf,
        /// Why not.
        source: std::io::Error,
    },
    /// The file is no valid TOML of our keys.
    #[error("{path}: {source}")]
    Parse {
        /// The file.
        path: PathBuf,
        /// Line, column and reason.
        source: Box<toml::de::Error>,
    },
    /// A value is out of range.
    #[error("`{key}` must be {must}, not {got}")]
    Range {
        /// The key, as in the file.
        key: &'static str,
        /// What it must be.
        must: &'static str,
        /// What it is.
        got: String,
    },
    /// There is no generator of this name.
    #[error("there is no generator `{got}`; known: {known}")]
    Generator {
        /// All names.
        known: String,
        /// What was given.
        got: String,
    },
    /// A resumed run cannot change what decides its course.
    #[error("`{key}` affects the search and cannot change on --resume; start a new run instead")]
    FixedOnResume {
        /// The key, as in the file.
        key: &'static str,
    },
}
