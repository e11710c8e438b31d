//! What people and programs read of candidates and defects: reports, lists and the texts of issues.
//! It runs no solver and writes no file.
//!
//! A [`DefectReport`] has all that is known of one defect. It is `report.json`, and [`markdown`]
//! makes `report.md` of it.

pub(crate) mod benchexec;
pub(crate) mod candidate;
mod cause;
mod defect;
pub(crate) mod dropped;
pub(crate) mod evidence;
pub(crate) mod expenses;
pub(crate) mod explanation;
mod chain;
pub(crate) mod growth;
pub(crate) mod issue;
pub(crate) mod links;
pub(crate) mod list;
pub(crate) mod markdown;
pub(crate) mod names;
pub(crate) mod public;
pub(crate) mod rank;
mod related;
pub(crate) mod severity;
mod symptom;
mod unreduced;

pub(crate) use candidate::{DefectRecord, DefectState};
pub(crate) use cause::{CauseReport, Certainty, Joined, Novelty};
pub(crate) use defect::{DefectReport, Evidence, Example};
pub(crate) use defect::{Member, PatternReport};
pub(crate) use dropped::{Dropped, Reason};
pub(crate) use list::{Conditions, Stopped};
pub(crate) use list::{Finding, List, Target};
pub(crate) use rank::Doubt;
pub(crate) use unreduced::UnreducedCause;
