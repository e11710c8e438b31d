//! The released types of the command line.

pub(super) mod cli;
pub(super) mod fuzz;
pub(super) mod reduce;
pub(super) mod similarity;
