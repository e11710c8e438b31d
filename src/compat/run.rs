//! Runs of `fuzz` as the releases described and stored them.

pub(super) mod campaign;
pub(crate) mod config;
pub(super) mod examiner;
mod migrated;
pub(crate) mod migration;
pub(crate) mod old_replay;
pub(crate) mod screening_file;
pub(crate) mod settings;
pub(super) mod variant;
