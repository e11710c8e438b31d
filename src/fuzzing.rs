//! The evolutionary search for slow scripts. A module uses only those above it.

pub(crate) mod screen; // most scripts get one short run
pub(crate) mod search; // NSGA-II and the single-objective baseline; pure
pub(crate) mod config; // everything that decides a run
pub(crate) mod record; // the run directory
pub(crate) mod run; // the loop: ask → evaluate → tell → record
pub(crate) mod vocabulary; // asks the solvers what scripts may have
pub(crate) mod blocks; // finds the blocks of the target, and its changed functions
pub(crate) mod bench; // the solvers of a run, as its source of evaluations
