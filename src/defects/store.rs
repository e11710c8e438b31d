//! Slow scripts and suspect answers → one defect per cause. `fuzz`, `triage`, `compare`, `hunt` and
//! experiments all use this one store and one policy. [`hearings`] has what is not about time.
//!
//! The [`Store`] holds facts about candidates and is only appended to. Causes follow from those
//! facts by their [`clues`], and the probable causes of unexamined candidates by [`probable_causes`].
//! [`Store::advance`] does the most useful steps, [`analysis`] has the steps that find a cause, and
//! [`views`] writes the folders and lists that users read.
//!
//! For example, a run finds three slow scripts. The first two are stuck in the same code:
//!
//! ```text
//! script  facts that are appended                  what follows from them
//! 1       found, diagnosed, reduced, judged        a new cause, which becomes defect 001
//! 2       found, diagnosed                         it fits that cause, and needs no reduction
//! 3       found                                    it resembles 1 and 2: probably defect 001
//! ```
//!
//! No fact names a cause, so a later fact can correct the grouping.

// A module uses only those above it.
mod steps;
mod signature;
mod place;
mod link;
mod folder;
mod stored;
mod suspect;
mod event;
mod answers;
mod entry;
mod anonymous;
mod membership;
mod grouping;
mod probable_causes;
mod examine;
mod state;
mod hearings;
mod masking;
pub(crate) mod import;
pub(crate) mod views;
mod judging;
mod simplification;
mod seeds;
mod plan;
mod task;
mod pending;
mod dispatch;
mod candidates;
mod clues;
mod probes;
pub(crate) mod analysis;
pub(crate) mod session;
pub(crate) mod reuse;
mod doubts;
mod census;
mod work;
mod avoidance;

pub(crate) use avoidance::Avoided;
pub(crate) use census::{CountedCause, census};
pub(crate) use dispatch::Ended;
pub(crate) use entry::Entry;
pub(crate) use event::Candidate;
pub(crate) use event::{
    Dismissal, Event, Explained, Fact, Form, Found, Judgement, LearnedPattern, Origin, Reduced,
    Setting,
};
#[cfg(test)]
pub(crate) use examine::{Depth, Panel, Runs, Work};
pub(crate) use examine::{Error, Examine};
pub(crate) use folder::Folder;
pub(crate) use hearings::Owner;
pub(crate) use place::Place;
pub(crate) use plan::{Goal, Plan, Searched};
pub(crate) use probes::{MOST_PROBES, PROBE, Prober, Probing, Settled};
pub(crate) use session::{Session, Solvers};
pub(crate) use signature::{Pairing, Signature};
pub(crate) use state::Store;
pub(crate) use steps::{ProbableMembers, Step};
pub(crate) use stored::Stored;
pub(crate) use suspect::{AnswerFact, Source, Suspect};
pub(crate) use task::{Outcome, Task};
#[cfg(test)]
pub(crate) use tests::examiner::{Confirm, ScriptedExaminer};

#[cfg(test)]
mod tests;
