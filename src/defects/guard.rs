//! Defects as regression tests of a solver: whether a build passes them, since when it does not, and their export.

pub(crate) mod bisection;
pub(crate) mod export;
pub(crate) mod recheck;
pub(crate) mod test;
