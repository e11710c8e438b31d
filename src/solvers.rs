//! Getting solvers, running them, and measuring their runs. A module uses only those above it.

pub mod solver; // profiles, installation, processes, answers
pub mod coverage; // counters of an instrumented run → line counts → reward
pub mod trace; // a solver's trace log → similarity
pub mod evaluate; // the measurements of a script
