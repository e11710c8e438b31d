//! What users call: the command line and the builders at the library's root. A module uses only
//! those above it.

pub(crate) mod console; // progress on a terminal
pub(crate) mod exit; // exit codes
pub(crate) mod gate; // whether a check with `--fail-on-…` passes
pub(crate) mod job; // the work of each subcommand
pub(crate) mod cmd; // the subcommands: each reads its arguments, calls one job, and prints
pub(crate) mod args; // the command line
pub mod program; // the program's `main`
pub(crate) mod api; // the builders at the root
