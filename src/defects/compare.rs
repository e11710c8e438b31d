//! What another version of a solver does to a user's queries: a verdict for each, and their sum.

mod check;
mod log;
mod notes;
mod rounds;
mod run;
mod summary;
mod text;
mod verdict;

pub(crate) use check::Checker;
pub(crate) use log::{RUNS, SavedLog};
pub(crate) use rounds::{Comparer, Round};
pub(crate) use run::Run;
pub(crate) use summary::{Change, Compared, Cure, Finding, Row};
pub(crate) use verdict::{Outcome, Pair, Verdict};

#[cfg(test)]
mod tests;
