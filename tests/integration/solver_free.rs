//! The tests that start no solver, neither a real one nor a stand-in, and no browser or Slurm.
//!
//! `scripts/test.sh --quick` runs these and the unit tests. It denies them the cache of solvers, so
//! a test that needs one fails here.

mod architecture;
mod command_line;
mod docs;
mod operator_properties;
mod smtlib_corpus;
mod smtlib_properties;
mod type_aware;
