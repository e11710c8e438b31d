//! Where a run of `fuzz` stands.

use std::path::Path;

use super::{Activity, Fuzzing, Newest, Phase, Standing, newest, since, written};
use crate::defects::hunt::outcome::{Outcome, names as hunt_names};
use crate::fuzzing::record::format::{DefectState, GenerationRow, Summary};
use crate::fuzzing::record::{read_clock, read_defects, read_lessons, read_summary};
use crate::fuzzing::run::Templates;
use crate::migrations::read_config;
use msf_support::storage::{RecordError, names, read_json, read_rows};

/// Over so many generations the growth of coverage is told.
const RECENT: usize = 10;

pub(super) fn read(folder: &Path) -> Result<Standing, RecordError> {
    let config = read_config(folder)?;
    let generations: Vec<GenerationRow> = read_rows(&folder.join(names::GENERATIONS))?;
    // A run that goes on keeps the summary of its last stop until it ends.
    let evaluated = generations.last().map_or(0, |last| last.total_evaluations);
    let clock = read_clock(folder).unwrap_or_default();
    let summary = read_summary(folder)?
        .filter(|it| it.evaluations >= evaluated && it.wall_seconds >= clock.wall_seconds);
    let phase = Phase::of(folder, summary.as_ref().is_some_and(Summary::is_final));
    let defects = read_defects(folder)?;
    let count = |state| defects.iter().filter(|defect| defect.record.state == state).count() as u64;
    let confirmed = defects.iter().filter(|defect| defect.record.state == DefectState::Confirmed);
    let newest: Option<Newest> = newest(confirmed.map(|defect| {
        let small = defect.folder.join(names::REDUCED);
        if small.is_file() { small } else { defect.folder.join("instance.smt2") }
    }));

    let only_triaged = count_triaged(folder)?.saturating_sub(count(DefectState::Confirmed));
    let summarised = summary.as_ref().and_then(|summary| summary.aftermath.wrong_answers);
    let mut told = Fuzzing {
        target: config.target.clone(),
        reference: config.reference.clone(),
        variant: config.variant.name().to_owned(),
        seed: config.seed,
        confirmed: count(DefectState::Confirmed) + only_triaged,
        candidates: count(DefectState::Candidate).saturating_sub(only_triaged),
        refuted: count(DefectState::Refuted),
        patterns: read_lessons(folder)?.iter().filter(|lesson| lesson.pattern.is_some()).count()
            as u64,
        wrong_answers: summarised.or_else(|| count_wrong_answers(folder)),
        solver_seconds: clock.solver_seconds,
        ..Fuzzing::default()
    };
    if let Some(last) = generations.last() {
        told.generations = last.generation;
        told.evaluations = last.total_evaluations;
        told.best_t_score = last.max_t_score;
        told.front = last.front_size;
        told.solver_seconds = last.solver_seconds;
        told.lines = last.total_lines.filter(|lines| *lines > 0);
        let before =
            generations.iter().rev().nth(RECENT).and_then(|row| row.total_lines).unwrap_or(0);
        told.new_lines = told
            .lines
            .filter(|_| generations.len() > RECENT)
            .map(|lines| lines.saturating_sub(before));
    }
    if let Some(templates) = read_json::<Templates>(&folder.join(names::TEMPLATES)).ok().flatten() {
        told.templates = templates.tried;
        if config.searches_only_templates() {
            told.generations = templates.generation.saturating_sub(1);
        }
    }
    if let Some(summary) = &summary {
        told.evaluations = summary.evaluations;
        told.front = summary.front_size;
        told.solver_seconds = summary.solver_core_seconds;
    }
    Ok(Standing {
        folder: folder.to_owned(),
        phase,
        elapsed_seconds: elapsed(folder, phase, summary.as_ref()),
        budget_seconds: config.stop.budget.map(|budget| budget.as_secs_f64()),
        kind: Activity::Fuzz(told),
        newest,
    })
}

/// The defects that an experiment has confirmed after the search. They are not in `defects/`.
fn count_triaged(folder: &Path) -> Result<u64, RecordError> {
    #[derive(serde::Deserialize)]
    struct Triaged {
        distinct: u64,
    }

    Ok(read_json::<Triaged>(&folder.join(names::TRIAGED))?.map_or(0, |it| it.distinct))
}

/// Those of the run's hunt. No summary has them while the run goes on, or in an experiment.
fn count_wrong_answers(folder: &Path) -> Option<u64> {
    let outcome: Outcome = read_json(&folder.join(names::HUNT).join(hunt_names::HUNT)).ok()??;
    Some(outcome.wrong_answers() as u64)
}

/// Elapsed seconds: what the summary or the saved clock says, or between the run's first file and
/// its last sign of life.
fn elapsed(folder: &Path, phase: Phase, summary: Option<&Summary>) -> f64 {
    if let Some(summary) = summary.filter(|_| phase != Phase::Running) {
        return summary.wall_seconds;
    }
    if let Some(clock) = read_clock(folder) {
        return clock.wall_seconds;
    }
    let Some(begun) = written(&folder.join(names::CONFIG)) else { return 0.0 };
    let signs = [names::GENERATIONS, names::EVALUATIONS, names::KNOWN];
    let last = signs.iter().filter_map(|name| written(&folder.join(name))).max();
    let idle = if phase == Phase::Running {
        0.0
    } else {
        last.map_or(0.0, |last| since(last).as_secs_f64())
    };
    (since(begun).as_secs_f64() - idle).max(0.0)
}
