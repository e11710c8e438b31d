//! What a run writes, in the order in which it has to be written to survive a kill at any
//! moment.

mod evaluations;
mod generations;

use std::collections::BTreeMap;
use std::time::Instant;

use super::ScreeningDetails;
use super::beginning;
use super::checkpoint::Checkpoint;
use super::format::{
    Aftermath, Environment, EvaluationRow, GenerationRow, LineTable, PopulationRow, Spent,
};
use super::lessons::{Lesson, LessonStore};
use super::log::ObservationLog;
use super::reader::{read_clock, read_summary};
use super::scripts::ScriptLog;
use super::traces::TraceStore;
use crate::fuzzing::config::RunConfig;
use msf_support::storage::table::Table;
use msf_support::storage::{RecordError, RunDirectory, internal_errors, names, version};

/// The log within `observations/`.
pub(crate) const OBSERVATION_LOG: &str = "log";
/// The traces within `observations/`.
const TRACES: &str = "traces";

/// Writes a run directory.
#[derive(Debug)]
pub(crate) struct Recorder {
    directory: RunDirectory,
    log: ObservationLog,
    evaluations: Table<EvaluationRow>,
    generations: Table<GenerationRow>,
    /// A run with screening has none, because it ends many generations a second.
    populations: Option<Table<PopulationRow>>,
    traces: TraceStore,
    lessons: LessonStore,
    scripts: ScriptLog,
    /// Where the rows of the current generation begin in `evaluations.csv`.
    generation_start: u64,
    /// What screening added in that generation, by script.
    work: BTreeMap<u32, ScreeningDetails>,
    screens: bool,
    has_columns_of_work: bool,
    /// When the last checkpoint was written.
    checkpointed: Option<Instant>,
}

impl Recorder {
    /// Begins a record in a new directory. `seeds` are the names and texts of the seeds that were
    /// admitted: the user's folder may be another one when the run is resumed or replayed.
    pub(crate) fn begin(
        directory: RunDirectory,
        config: &RunConfig,
        environment: &Environment,
        lines: &LineTable,
        seeds: &[(String, String)],
    ) -> Result<Self, RecordError> {
        beginning::write(&directory, config, environment, lines, seeds)?;
        Self::open(directory, config)
    }

    /// Goes on in the directory of an earlier run. The checkpoint is `None` if there is none or it
    /// is of no use (then the reason is given); the run then begins anew on the recorded
    /// evaluations.
    pub(crate) fn reopen(
        directory: RunDirectory,
        config: &RunConfig,
    ) -> Result<(Self, Result<Option<Checkpoint>, RecordError>), RecordError> {
        let mut checkpoint = Checkpoint::read(&directory.path(names::CHECKPOINT));
        version::stamp(directory.root())?;
        // When to stop may have changed, and the next resume is to know.
        beginning::write_config(&directory, config)?;
        let mut recorder = Self::open(directory, config)?;
        if let Ok(Some(Checkpoint { record, .. })) = &checkpoint {
            let generation = record.generation;
            let rows = recorder.evaluations.keep_while(|row| row.generation <= generation)?;
            let generations =
                recorder.generations.keep_while(|row| row.generation <= generation)?;
            if rows != record.totals.evaluations || generations != u64::from(generation) + 1 {
                let path = recorder.directory.path(names::EVALUATIONS);
                checkpoint =
                    Err(RecordError::damaged(&path, "it lacks rows of finished generations"));
            }
        }
        if !matches!(checkpoint, Ok(Some(_))) {
            recorder.begin_anew()?;
        }
        let last = checkpoint
            .as_ref()
            .ok()
            .and_then(Option::as_ref)
            .map(|checkpoint| checkpoint.record.generation);
        recorder.keep_populations_until(last)?;
        // What was learned after the last recorded generation is known from the next one on.
        let next = recorder.log.last_generation().map(|last| last + 1);
        recorder.lessons.keep_until(next)?;
        recorder.begin_generation();
        Ok((recorder, checkpoint))
    }

    /// Opens the record as it is.
    pub(crate) fn open(directory: RunDirectory, config: &RunConfig) -> Result<Self, RecordError> {
        let observations = directory.path(names::OBSERVATIONS);
        let further = match (config.screens, config.has_columns_of_work()) {
            (false, _) => &[][..],
            (_, false) => &[beginning::WORK_COLUMN],
            (_, true) => &[beginning::WORK_COLUMN, "work_ratio", "counters"],
        };
        let evaluations = Table::with_columns(&directory.path(names::EVALUATIONS), further)?;
        Ok(Recorder {
            screens: config.screens,
            has_columns_of_work: config.has_columns_of_work(),
            work: BTreeMap::new(),
            checkpointed: None,
            log: ObservationLog::open(&observations.join(OBSERVATION_LOG))?,
            generations: Table::open(&directory.path(names::GENERATIONS))?,
            populations: (!config.screens)
                .then(|| Table::open(&directory.path(names::POPULATIONS)))
                .transpose()?,
            traces: TraceStore::open(&observations.join(TRACES))?,
            lessons: LessonStore::open(directory.root())?,
            scripts: ScriptLog::open(directory.root())?,
            generation_start: evaluations.position(),
            evaluations,
            directory,
        })
    }

    pub(crate) fn directory(&self) -> &RunDirectory {
        &self.directory
    }

    /// Ends the recording, and keeps the lock.
    pub(crate) fn into_directory(self) -> RunDirectory {
        self.directory
    }

    /// The evaluations recorded so far.
    pub(crate) fn log(&self) -> &ObservationLog {
        &self.log
    }

    /// What is to be told of damage to the record, a sentence each.
    pub(crate) fn notes(&self) -> Vec<String> {
        self.log.notes()
    }

    /// Forgets the checkpoint that [`Recorder::reopen`] gave: the run begins anew on the recorded
    /// evaluations.
    pub(crate) fn begin_anew(&mut self) -> Result<(), RecordError> {
        self.evaluations.keep_while(|_| false)?;
        self.generations.keep_while(|_| false)?;
        self.keep_populations_until(None)?;
        self.begin_generation();
        Ok(())
    }

    /// Records that the run breeds others than it bred before, from this generation and this
    /// script on.
    pub(crate) fn rebred(
        &mut self,
        generation: u32,
        first_id: u32,
        spent: Spent,
    ) -> Result<(), RecordError> {
        self.log.append_rebred(generation, first_id, spent)?;
        self.traces.keep_only(|id| id < first_id)
    }

    /// The traces of the living.
    pub(crate) fn traces(&self) -> &TraceStore {
        &self.traces
    }

    /// Keeps the script on which this program itself failed, with what the failure said.
    pub(crate) fn internal_error(
        &self,
        id: u32,
        message: &str,
        script: &str,
    ) -> Result<(), RecordError> {
        let folder = self.directory.path(names::INTERNAL_ERRORS);
        internal_errors::keep(&folder, &id.to_string(), message, script)
    }

    /// How many scripts this program failed on.
    pub(crate) fn internal_errors(&self) -> u64 {
        internal_errors::count(&self.directory.path(names::INTERNAL_ERRORS))
    }

    /// What came after the search when this run stopped last, and the wall seconds of it; nothing
    /// of a new run, or of one whose summary cannot be read.
    pub(crate) fn afterwards(&self) -> (Aftermath, f64) {
        let summary = read_summary(self.directory.root()).ok().flatten();
        summary.map_or_default(|summary| (summary.aftermath, summary.afterwards_seconds))
    }

    /// What the run had used when it stopped last: the log does not have what was confirmed after
    /// its last record, but the summary has, where there is one.
    pub(crate) fn spent(&self) -> Spent {
        let logged = read_clock(self.directory.root()).unwrap_or_else(|| self.log.spent());
        let Ok(Some(summary)) = read_summary(self.directory.root()) else { return logged };
        Spent {
            wall_seconds: logged.wall_seconds.max(summary.wall_seconds),
            core_seconds: logged.core_seconds.max(summary.total_core_seconds),
            solver_seconds: logged.solver_seconds.max(summary.solver_core_seconds),
            ..logged
        }
    }

    /// Keeps what a run without evaluations has used so far.
    pub(crate) fn save_clock(&self, spent: Spent) -> Result<(), RecordError> {
        self.directory.write_json(names::CLOCK, &spent)
    }

    /// What the run has learned so far.
    pub(crate) fn lessons(&self) -> &[Lesson] {
        self.lessons.all()
    }

    /// Keeps a lesson, unless it is kept already.
    pub(crate) fn lesson(&mut self, lesson: &Lesson) -> Result<(), RecordError> {
        self.lessons.add(lesson)
    }
}
