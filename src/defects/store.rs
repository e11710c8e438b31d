//! Slow scripts → one defect per cause. `fuzz`, `triage` and experiments all use this one store and
//! one policy.
//!
//! The [`Store`] holds facts about candidates and is only appended to. Causes follow from those
//! facts ([`grouping`]). [`advance`] does the most useful pending step, and [`views`] writes the
//! folders and lists that users read.

mod across;
mod candidates;
mod census;
mod entry;
mod event;
mod examine;
mod grouping;
pub(crate) mod import;
pub(crate) mod reuse;
mod masking;
mod operators;
mod pending;
mod plan;
mod probes;
pub(crate) mod session;
mod signature;
mod steps;
mod state;
mod theory;
pub(crate) mod views;

pub(crate) use across::{OfRun, across_runs};
pub(crate) use candidates::{Candidate, Folder};
pub(crate) use census::{CountedCause, census};
pub(crate) use entry::Entry;
pub(crate) use event::{
    Dismissal, Event, Explained, Fact, Form, Found, Judgement, LearnedPattern, Reduced, Setting,
    Stored,
};
pub(crate) use examine::{Error, Examine, Runs, Work};
pub(crate) use masking::without_cause;
pub(crate) use plan::{Plan, Searched};
pub(crate) use probes::{MOST_PROBES, Prober, Probing};
pub(crate) use session::{Session, Solvers};
pub(crate) use signature::{Operators, Signature};
pub(crate) use state::Store;
pub(crate) use steps::{Stage, Step, Told, advance, is_pending};
pub(crate) use theory::is_nonlinear;

/// The list of the store in a folder, or why it cannot be read. For the fuzz target of stored
/// files.
#[doc(hidden)]
pub fn list_of_store(
    folder: &std::path::Path,
) -> Result<Option<String>, crate::support::storage::RecordError> {
    Ok(Store::read(folder)?.map(|store| views::List::of(&store, None).markdown()))
}

#[cfg(test)]
mod tests;
