//! Small tools that know nothing of SMT.

pub(crate) mod allowance; // CPU time that threads spend together
pub(crate) mod digest; // names for contents
pub mod duration; // `10m`, `500ms`
pub(crate) mod failure; // errors that decide an exit code
pub mod isolate; // a panic in the work on one script, as data
pub mod markdown; // others' text in the Markdown that we write
pub(crate) mod note; // what a user is told once
pub mod number; // numbers as people read them
pub(crate) mod offer; // commands that we print for the user to run
pub(crate) mod pool; // work by priority on a fixed number of threads
pub mod random; // one portable random generator for each place of a run
pub mod shell; // words for the shell
pub(crate) mod spreadsheet; // others' text in the CSV that we write
pub(crate) mod stderr; // the one way to standard error
pub(crate) mod storage; // files that survive a crash, and the format version
pub(crate) mod text; // long text in a short place
pub(crate) mod threads; // the worker threads behind --jobs
