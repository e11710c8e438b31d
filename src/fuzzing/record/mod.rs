//! The run directory: the only place that writes results.
//!
//! Truth is the *observation log* (`observations/log`): one checksummed frame per evaluation,
//! appended as it happens, and one per finished generation. Everything else can be made again from
//! it and the configuration; the CSV files and the checkpoint are there for people and for speed.
//! Rows are flushed one by one, whole files are replaced atomically.

mod beginning;
pub(crate) mod blocks;
mod checkpoint;
mod copy;

pub mod format;
mod frame;
mod journal;
mod lessons;
mod log;
mod reader;
mod recorder;
mod result;
mod result_set;
mod scripts;
mod suspects;
mod traces;

pub(crate) use beginning::check_screening;
pub use beginning::{read_environment, read_lines, read_seeds};
pub use checkpoint::Checkpoint;
pub(crate) use copy::{copy, copy_candidates, copy_search};

pub use journal::{Journal, TOLD};
pub use lessons::{Lesson, read_lessons};
pub(crate) use log::ScreeningDetails;
pub use log::{Damage, ObservationLog, Recorded, Similarities, StoppedWithin};
pub(crate) use reader::read_records;
pub use reader::{
    DefectRun, RecordedDefect, read_defects, read_members, read_population, read_summary,
};
pub use recorder::{OBSERVATION_LOG, Recorder};
pub use result_set::ResultSet;
pub(crate) use scripts::ScriptLog;
pub use suspects::{path_of as suspect_path, read_suspects};
pub use traces::TraceStore;
