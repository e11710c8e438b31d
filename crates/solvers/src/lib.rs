//! Getting solvers, running them, and measuring their runs. A module uses only those above it.

// It panics when standard error is gone; `say!` does not.
#![warn(clippy::print_stderr)]

pub mod compression; // zstd for stored records
pub mod solver; // profiles, installation, processes, answers
pub mod coverage; // counters of an instrumented run → line counts → reward
pub mod trace; // a solver's trace log → similarity
pub mod evaluate; // the measurements of a script
