//! The replay of a run of format 1 or 2 whose scripts today's generators do not make.
//!
//! Those formats do not keep the scripts that died, so selection cannot be repeated. The replay
//! checks every row against the observation log and takes the recorded generations over.

use std::path::Path;

use super::resume::upgrade_checkpoint;
use super::{mark, run_with_candidates};
use crate::fuzzing::record::format::{Aftermath, EvaluationRow, Summary};
use crate::fuzzing::record::{
    OBSERVATION_LOG, ObservationLog, Recorder, copy_search, read_summary,
};
use crate::fuzzing::run::{FuzzRun, FuzzRunError, Report, Setup, Source, StopReason, restore};
use msf_solvers::evaluate::runtime;
use msf_support::storage::{RecordError, RunDirectory, names, read_rows};

/// Replays the run that `log` belongs to. Where the ordinary loop cannot do that, the generations
/// are taken over.
pub(crate) fn replay(
    setup: Setup<'_>,
    log: &ObservationLog,
    recorder: Recorder,
) -> anyhow::Result<Report> {
    let (root, out) = (log.root(), recorder.directory().root().to_owned());
    if mark::is_migrated(&root) {
        drop(recorder);
        return take_over(setup, log, &out);
    }
    match run_with_candidates(FuzzRun::new(setup, recorder)) {
        Err(FuzzRunError::Record(
            RecordError::NotRecorded { .. } | RecordError::NoSimilarity { .. },
        )) if mark::lacks_scripts(&root)? => take_over(setup, log, &out),
        ended => ended.map_err(FuzzRunError::into_cause),
    }
}

/// Makes `out`, in which the replay has begun, the run that `log` belongs to.
///
/// # Errors
/// A row that the log does not bear out, or a record that cannot be read or written.
fn take_over(setup: Setup<'_>, log: &ObservationLog, out: &Path) -> anyhow::Result<Report> {
    let root = log.root();
    let rows: Vec<EvaluationRow> = read_rows(&root.join(names::EVALUATIONS))?;
    rows.iter().try_for_each(|row| check(row, log, &setup))?;
    if rows.len() < log.evaluations()
        && rows.last().map(|row| row.generation) < log.last_generation()
    {
        let why = "it lacks rows of finished generations";
        return Err(RecordError::damaged(&root.join(names::EVALUATIONS), why).into());
    }
    setup.monitor.note(&format!(
        "{} lacks some of its scripts, as older formats do: its {} evaluations agree with its \
         log, and its generations are copied as recorded",
        root.display(),
        rows.len()
    ));
    let directory = RunDirectory::open(out)?;
    copy_search(&root, &directory)?;
    let reason = StopReason::Replayed;
    if let Some(summary) =
        read_summary(out)?.filter(|summary| summary.evaluations == rows.len() as u64)
    {
        let summary = Summary {
            stop_reason: reason.name().to_owned(),
            evaluations_per_minute: 0.0,
            afterwards_seconds: 0.0,
            aftermath: Aftermath::default(),
            ..summary
        };
        directory.write(names::SUMMARY, &serde_json::to_vec_pretty(&summary)?)?;
        return Ok(Report { reason, summary });
    }
    // The run was killed before it wrote its results.
    let directory = upgrade_checkpoint(setup, directory).map_err(FuzzRunError::into_cause)?;
    let log = ObservationLog::read(&out.join(names::OBSERVATIONS).join(OBSERVATION_LOG))?;
    let (mut recorder, checkpoint) = Recorder::reopen(directory, setup.config)?;
    let setup = Setup { source: Source::Replay(&log), ..setup };
    let state = restore::resumed(checkpoint?.as_ref(), &setup, &mut recorder);
    state
        .and_then(|state| run_with_candidates(FuzzRun::in_state(setup, recorder, state)))
        .map_err(FuzzRunError::into_cause)
}

/// Whether the log has the evaluation of a row, with the same answers and the same t-score.
fn check(row: &EvaluationRow, log: &ObservationLog, setup: &Setup<'_>) -> Result<(), RecordError> {
    let fingerprint = u128::from_str_radix(&row.fingerprint, 16).ok();
    let recorded = fingerprint.map(|fingerprint| log.find(fingerprint)).transpose()?.flatten();
    let missing =
        || RecordError::NotRecorded { path: log.path(), id: row.id, generation: row.generation };
    let seen = recorded.ok_or_else(missing)?.observation;
    let agrees = [seen.target.answer.name(), seen.reference.answer.name()]
        == [&row.target_result, &row.reference_result]
        && (!row.valid
            || runtime::t_score(&seen.target, &seen.reference, setup.config.limit) == row.t_score);
    let path = log.root().join(names::EVALUATIONS);
    if agrees {
        Ok(())
    } else {
        Err(RecordError::damaged(&path, format!("script {} is not as in the log", row.id)))
    }
}
