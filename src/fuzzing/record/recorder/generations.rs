//! What is recorded at the beginning and at the end of a generation.

use std::collections::BTreeSet;
use std::sync::Arc;
use std::time::{Duration, Instant};

use super::Recorder;
use crate::fuzzing::record::format::{
    CheckpointRecord, EvaluationRow, GenerationRow, PopulationRow, Spent,
};
use crate::fuzzing::record::{Checkpoint, ScriptLog, Similarities, StoppedWithin};
use msf_solvers::evaluate::evaluation::BredScript;
use msf_support::storage::RecordError;

/// A run with screening ends many generations a second, and writes a checkpoint only so often. A
/// kill loses nothing in between: a resumed run goes through the log from the last checkpoint.
const CHECKPOINT_INTERVAL: Duration = Duration::from_secs(2);

impl Recorder {
    /// The scripts that were bred so far.
    pub(crate) fn scripts(&self) -> &ScriptLog {
        &self.scripts
    }

    /// Records the scripts of a generation, before any of them is evaluated.
    pub(crate) fn bred(
        &mut self,
        generation: u32,
        scripts: &[Arc<BredScript>],
    ) -> Result<(), RecordError> {
        self.scripts.append(generation, scripts)?;
        // With screening, the next checkpoint waits for the disk.
        if self.screens { Ok(()) } else { self.scripts.sync() }
    }

    /// Whether a generation that ends now is to be followed by a checkpoint.
    pub(crate) fn is_checkpoint_due(&self) -> bool {
        !self.screens || self.checkpointed.is_none_or(|last| last.elapsed() >= CHECKPOINT_INTERVAL)
    }

    /// Records the end of a generation: its rows once more, in slot order and with ranks, and its
    /// own row.
    pub(crate) fn generation(
        &mut self,
        rows: &[EvaluationRow],
        row: &GenerationRow,
        similarities: &Similarities,
        spent: Spent,
    ) -> Result<(), RecordError> {
        self.log.append_generation(row.generation, rows.len() as u32, similarities, spent)?;
        self.rows_of_generation(rows, row)
    }

    /// Records that the run stops within a generation. The checkpoint stays before that generation.
    pub(crate) fn stopped(
        &mut self,
        rows: &[EvaluationRow],
        row: &GenerationRow,
        similarities: &Similarities,
        spent: Spent,
    ) -> Result<(), RecordError> {
        let evaluated = rows.iter().map(|row| row.id).collect();
        let within = StoppedWithin { generation: row.generation, evaluated };
        self.log.append_stopped(&within, similarities, spent)?;
        self.rows_of_generation(rows, row)
    }

    fn rows_of_generation(
        &mut self,
        rows: &[EvaluationRow],
        row: &GenerationRow,
    ) -> Result<(), RecordError> {
        self.write_rows(self.generation_start, rows)?;
        self.generations.append(row)
    }

    /// Records who has survived a generation.
    pub(crate) fn population(
        &mut self,
        generation: u32,
        members: impl Iterator<Item = u32>,
    ) -> Result<(), RecordError> {
        let Some(table) = &mut self.populations else { return Ok(()) };
        let rows: Vec<_> = members.map(|id| PopulationRow { generation, id }).collect();
        table.replace_from(table.position(), &rows)
    }

    pub(super) fn keep_populations_until(&mut self, last: Option<u32>) -> Result<(), RecordError> {
        let Some(table) = &mut self.populations else { return Ok(()) };
        table.keep_while(|row| Some(row.generation) <= last).map(drop)
    }

    /// Waits until all scripts and evaluations are on the disk.
    pub(crate) fn sync(&mut self) -> Result<(), RecordError> {
        self.scripts.sync()?;
        self.log.sync()
    }

    /// Replaces the checkpoint, then forgets the traces of the dead.
    ///
    /// # Errors
    /// [`RecordError::Write`]; the old checkpoint stays.
    pub(crate) fn checkpoint(&mut self, checkpoint: &Checkpoint) -> Result<(), RecordError> {
        // What the checkpoint counts on must be on the disk before it.
        self.sync()?;
        checkpoint.write(&self.directory)?;
        self.checkpointed = Some(Instant::now());
        let CheckpointRecord { population, next_id, .. } = &checkpoint.record;
        let alive: BTreeSet<u32> = population.iter().map(|member| member.id).collect();
        // A run that goes through its log again knows of scripts that are still to be bred.
        let is_needed = |id: u32| id >= *next_id || alive.contains(&id);
        self.log.forget_similarities(is_needed);
        self.traces.keep_only(is_needed)
    }

    /// Ends a generation whose `evaluations` are in the tables already; its own `row` is added
    /// unless it is there too.
    pub(crate) fn close_generation(
        &mut self,
        generation: u32,
        evaluations: usize,
        row: Option<&GenerationRow>,
    ) -> Result<(), RecordError> {
        self.log.append_generation(
            generation,
            evaluations as u32,
            &Similarities::new(),
            self.log.spent(),
        )?;
        self.log.sync()?;
        let Some(row) = row else { return Ok(()) };
        self.generations.keep_while(|_| true)?;
        self.generations.append(row)
    }
}
