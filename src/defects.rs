//! Slow scripts → one defect per cause. `fuzz`, `triage` and experiments all use this one store and one policy.
//!
//! The [`Store`] holds facts about candidates and is only appended to. Causes follow from those facts ([`grouping`]).
//! [`advance`] does the most useful pending step, and [`views`] writes the folders and lists that users read.

mod event;
mod examine;
mod grouping;
pub(crate) mod import;
mod masking;
mod pending;
mod plan;
mod probes;
mod session;
mod signature;
mod steps;
mod store;
pub(crate) mod views;

pub(crate) use event::{Dismissal, Fact, Form, Found, Reduced, Setting, Stored};
pub(crate) use examine::{Error, Examine, Runs, Work};
pub(crate) use masking::without_cause;
pub(crate) use plan::{Plan, Searched};
pub(crate) use probes::probes;
pub(crate) use session::{Session, Solvers};
pub(crate) use signature::{Operators, Signature};
pub(crate) use steps::{Stage, Step, Told, advance, is_pending};
pub(crate) use store::{Entry, Store};

#[cfg(test)]
mod tests;
