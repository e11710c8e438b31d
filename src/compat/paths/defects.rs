//! The released paths of `defects`.

pub use crate::defects::{explain, hunt, known, matrix, oracle, reduce, triage};
