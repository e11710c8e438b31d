//! Small tools that know nothing of SMT.

// It panics when standard error is gone; `say!` does not.
#![warn(clippy::print_stderr)]

pub mod allowance; // CPU time that threads spend together
pub mod digest; // names for contents
pub mod duration; // `10m`, `500ms`
pub mod failure; // errors that decide an exit code
pub mod isolate; // a panic in the work on one script, as data
pub mod markdown; // others' text in the Markdown that we write
pub mod note; // what a user is told once
pub mod number; // numbers as people read them
pub mod offer; // commands that we print for the user to run
pub mod order; // sorting that compiles quickly
pub mod parallel; // parallel loops that compile quickly
pub mod pool; // work by priority on a fixed number of threads
pub mod random; // one portable random generator for each place of a run
pub mod shell; // words for the shell
pub mod spreadsheet; // others' text in the CSV that we write
pub mod stderr; // the one way to standard error
pub mod storage; // files that survive a crash, and the format version
pub mod text; // long text in a short place
pub mod threads; // the worker threads behind --jobs
