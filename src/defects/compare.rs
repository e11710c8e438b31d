//! What another version of a solver does to a user's queries: a verdict for each, and their sum.

mod judge;
mod log;
mod run;
mod summary;
mod text;
mod verdict;

pub(crate) use judge::{Judge, JudgeError, Query, Round, Side};
pub(crate) use log::{RUNS, RunLog};
pub(crate) use run::Run;
pub(crate) use summary::{Change, Compared, Finding, Row, Score};
pub(crate) use verdict::{Pair, Verdict};

#[cfg(test)]
mod tests;
