//! Experiments as the releases offered and stored them.

pub(crate) mod built_in;
pub(crate) mod folder;
pub(crate) mod plan;
pub(crate) mod planted_folder;
pub(crate) mod spec;
pub(crate) mod tasks;
