//! Whether two failures have one cause: slow scripts, templates and wrong results alike. No solver
//! runs for that.
//!
//! Each failure has some [`Clues`], and [`compare`] goes by the strongest one that decides. For
//! example, a cause is slow since 4.8.9 and stuck in the string solver. Three scripts fare like this:
//!
//! ```text
//! first bad release  component   deciding clue  match
//! 4.8.12             strings     Release        Different
//! 4.8.9              arithmetic  Component      Different
//! 4.8.9              strings     Component      Probable
//! ```
//!
//! Its users differ only in the weakest [`Match`] that they accept.

pub(crate) mod operators;
mod diagnosis;
mod onset;
mod rewrites;
mod clues;
mod matching;
mod identity;

pub(crate) use clues::{ALIKE, Clue, Clues, Kind};
pub(crate) use diagnosis::{Diagnosis, Robustness};
pub(crate) use identity::{GROWING, Identity, SLOW, group_by_cause, group_with_first};
pub(crate) use matching::{Match, Ruling, compare};
pub(crate) use onset::{Culprit, Onset};
pub(crate) use operators::Operators;
pub(crate) use rewrites::MissingRewrites;
