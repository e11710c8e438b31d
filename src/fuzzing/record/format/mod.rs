//! The formats of the run directory: what is written, apart from what it means, joined by `From`.

mod blocks;
mod checkpoint;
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
mod suspect;

pub use crate::defects::reports::{DefectRecord, DefectState};
pub(crate) use blocks::{BlocksRow, ChangedRow};
pub use checkpoint::{CheckpointRecord, MemberRecord};
pub use coverage::{CoverageRow, LineTable};
pub use environment::{Environment, SolverRecord};
pub use evaluation::{EvaluationRow, FirstRanking};
pub(super) use frame::FrameHead;
pub use frame::{ObservationHead, Spent, TimedRecord};
pub use front::FrontRow;
pub use generation::GenerationRow;
pub use lcov::tracefile;
pub(crate) use population::PopulationRow;
pub use result::ResultRow;
pub use summary::{Aftermath, Summary};
pub use suspect::SuspectRow;
