//! Slow scripts and suspect answers → one defect per cause. `fuzz`, `triage`, `compare`, `hunt` and
//! experiments all use this one store and one policy. [`answers`] has what is not about time.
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

pub(crate) mod analysis;
mod anonymous;
mod answers;
mod avoidance;
mod candidates;
mod census;
mod dispatch;
mod entry;
mod event;
mod examine;
mod doubts;
mod grouping;
pub(crate) mod import;
pub(crate) mod reuse;
mod judging;
mod link;
mod masking;
mod pending;
mod place;
mod probable_causes;
mod plan;
mod probes;
mod clues;
mod membership;
pub(crate) mod session;
mod seeds;
mod signature;
mod simplification;
mod steps;
mod state;
mod task;
pub(crate) mod views;

pub(crate) use answers::{AnswerFact, Owner, Source, Suspect};
pub(crate) use avoidance::Avoided;
pub(crate) use candidates::{Candidate, Folder};
pub(crate) use census::{CountedCause, census};
pub(crate) use dispatch::Ended;
pub(crate) use entry::Entry;
pub(crate) use event::{
    Dismissal, Event, Explained, Fact, Form, Found, Judgement, LearnedPattern, Origin, Reduced,
    Setting, Stored,
};
#[cfg(test)]
pub(crate) use examine::{Depth, Panel, Runs, Work};
pub(crate) use examine::{Error, Examine};
pub(crate) use place::Place;
pub(crate) use plan::{Goal, Plan, Searched};
pub(crate) use probes::{MOST_PROBES, PROBE, Prober, Probing, Settled};
pub(crate) use session::{Session, Solvers};
pub(crate) use signature::{Pairing, Signature};
pub(crate) use state::Store;
pub(crate) use steps::Step;
pub(crate) use task::{Outcome, Task};
#[cfg(test)]
pub(crate) use tests::examiner::{Confirm, ScriptedExaminer};

#[cfg(test)]
mod tests;
