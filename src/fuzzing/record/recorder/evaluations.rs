//! What is recorded of each evaluation: a frame of the log, and a row of `evaluations.csv`.

use super::Recorder;
use crate::fuzzing::record::ScreeningDetails;
use crate::fuzzing::record::format::{EvaluationRow, Spent};
use msf_solvers::evaluate::evaluation::Evaluated;
use msf_support::storage::{RecordError, each_row, names};

impl Recorder {
    /// The rows of `evaluations.csv` from here on belong to a new generation.
    pub(crate) fn begin_generation(&mut self) {
        self.generation_start = self.evaluations.position();
        self.work.clear();
    }

    /// Records an evaluation as it ends, with what screening added to it. One that the log holds
    /// already gets its row again, and no more.
    pub(crate) fn evaluation(
        &mut self,
        evaluated: &Evaluated,
        details: ScreeningDetails,
        row: &EvaluationRow,
        spent: Spent,
    ) -> Result<(), RecordError> {
        let bred = &evaluated.bred;
        if let (Some(trace), false) =
            (&evaluated.observation.trace, self.log.contains(bred.fingerprint))
        {
            // Before the log knows of the evaluation: what the log knows must have its trace.
            self.traces.save(bred.id.0, trace)?;
        }
        self.work.insert(row.id, details.clone());
        self.log.append_evaluation(
            evaluated,
            row.trace_lines,
            self.screens.then_some(details),
            spent,
        )?;
        self.write_rows(self.evaluations.position(), std::slice::from_ref(row))
    }

    /// Replaces the rows from a position on.
    pub(super) fn write_rows(
        &mut self,
        position: u64,
        rows: &[EvaluationRow],
    ) -> Result<(), RecordError> {
        if !self.screens {
            return self.evaluations.replace_from(position, rows);
        }
        let none = ScreeningDetails::default();
        let rows = rows.iter().map(|row| (row, self.work.get(&row.id).unwrap_or(&none)));
        if !self.has_columns_of_work {
            return self
                .evaluations
                .replace_from(position, &rows.map(|(row, it)| (row, it.work)).collect::<Vec<_>>());
        }
        let rows = rows.map(|(row, ScreeningDetails { work, behaviour, .. })| {
            (
                row,
                work,
                behaviour.work.map(|_| behaviour.work_ratio() as f32),
                behaviour.features.len(),
            )
        });
        self.evaluations.replace_from(position, &rows.collect::<Vec<_>>())
    }

    /// The fingerprints of all scripts with numbers below `id`, in no particular order: those
    /// whose evaluations the log has lost are in `evaluations.csv`.
    pub(crate) fn fingerprints_before(&self, id: u32) -> Result<Vec<u128>, RecordError> {
        let mut found: Vec<u128> = self.log.fingerprints_before(id).collect();
        if found.len() < id as usize {
            for row in each_row::<EvaluationRow>(&self.directory.path(names::EVALUATIONS))? {
                let row = row?;
                let fingerprint = u128::from_str_radix(&row.fingerprint, 16).ok();
                found.extend(fingerprint.filter(|_| row.id < id));
            }
        }
        Ok(found)
    }

    /// Records an evaluation that was lost and is made again; its row is there.
    pub(crate) fn evaluation_again(
        &mut self,
        evaluated: &Evaluated,
        spent: Spent,
    ) -> Result<Option<u64>, RecordError> {
        let lines = evaluated.observation.trace.as_ref().map(|trace| trace.len());
        if let Some(trace) = &evaluated.observation.trace {
            self.traces.save(evaluated.bred.id.0, trace)?;
        }
        self.log.append_evaluation(evaluated, lines, None, spent)?;
        Ok(lines)
    }
}
