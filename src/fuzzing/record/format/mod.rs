//! The formats of the run directory: what is written, apart from what it means, joined by `From`.

mod blocks;
mod checkpoint;
mod confirmed;
mod coverage;

mod environment;
mod evaluation;
mod frame;
mod front;
mod generation;
mod lcov;
mod population;
mod result;
mod summary;

pub(crate) use crate::defects::reports::{DefectRecord, DefectState};
pub(crate) use blocks::{BlocksRow, ChangedRow};
pub(crate) use checkpoint::{CheckpointRecord, MemberRecord, Totals};
pub(crate) use confirmed::ConfirmedRow;
pub(crate) use coverage::{CoverageRow, LineTable};
pub(crate) use environment::{Environment, SolverRecord};
pub(crate) use evaluation::{EvaluationRow, FirstRanking};
pub(super) use frame::FrameHead;
pub(crate) use frame::{ObservationHead, Spent};
pub(crate) use front::FrontRow;
pub(crate) use generation::GenerationRow;
pub(crate) use lcov::tracefile;
pub(crate) use population::PopulationRow;
pub(crate) use result::ResultRow;
pub(crate) use summary::Aftermath;
pub use summary::Summary;
