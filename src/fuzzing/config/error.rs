//! What can be wrong with a configuration.

use std::path::PathBuf;

#[derive(Debug, thiserror::Error)]
pub(crate) enum ConfigError {
    #[error("cannot read the configuration {path}: {source}")]
    Read { path: PathBuf, source: std::io::Error },
    /// The file is no valid TOML of our keys.
    #[error("{path}: {source}")]
    Parse { path: PathBuf, source: Box<toml::de::Error> },
    #[error("`{key}` must be {must}, not {got}")]
    Range {
        /// The key, as in the file.
        key: &'static str,
        must: &'static str,
        got: String,
    },
    #[error("there is no generator `{got}`; known: {known}")]
    Generator { known: String, got: String },
    /// A resumed run cannot change what decides its course.
    #[error("`{key}` affects the search and cannot change on --resume; start a new run instead")]
    FixedOnResume {
        /// The key, as in the file.
        key: &'static str,
    },
}
