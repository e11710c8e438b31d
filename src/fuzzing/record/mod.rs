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

pub(crate) mod format;
mod frame;
mod journal;
mod lessons;
mod log;
mod reader;
mod recorder;
mod result;
mod result_set;
mod scripts;
mod traces;

pub(crate) use beginning::check_screening;
pub(crate) use beginning::{count_build_lines, read_environment, read_lines, read_seeds};
pub(crate) use checkpoint::Checkpoint;
pub(crate) use copy::{copy, copy_candidates, copy_search};

pub(crate) use journal::{Journal, TOLD};
pub(crate) use lessons::{Lesson, read_lessons};
pub(crate) use log::ScreeningDetails;
pub(crate) use log::{ObservationLog, Recorded, Similarities, StoppedWithin};
pub(crate) use reader::read_records;
pub(crate) use reader::{
    DefectRun, RecordedDefect, read_clock, read_defects, read_members, read_population,
    read_summary,
};
pub(crate) use recorder::{OBSERVATION_LOG, Recorder};
pub(crate) use result_set::ResultSet;
pub(crate) use scripts::ScriptLog;
pub(crate) use traces::TraceStore;
