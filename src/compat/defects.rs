//! What the releases offered and stored of candidates, defects and their reports.

pub mod cluster;
pub mod core;
pub mod evidence;
mod dropped;
pub mod expenses;
pub(crate) mod folders;
pub(crate) mod import;
pub mod issue;
pub(crate) mod job;
pub mod known;
pub mod overview;
pub mod peel;
pub mod report;

/// A candidate, as it is saved. No function takes or returns one.
#[derive(Clone, Debug)]
#[non_exhaustive]
pub struct Confirmable {}
