//! What the releases offered and stored of candidates, defects and their reports.

pub(crate) mod folders;
pub(crate) mod import;

/// A candidate, as it is saved. No function takes or returns one.
#[derive(Clone, Debug)]
#[non_exhaustive]
pub struct Confirmable {}
