//! Defects as regression tests of a solver: whether a build passes them, since when it does not,
//! and their export.

pub(crate) mod bisection;
pub(crate) mod culprits;
pub(crate) mod export;
pub(crate) mod fitting;
pub(crate) mod history;
pub(crate) mod recheck;
pub(crate) mod suite;
pub(crate) mod test;
mod suite_test;
