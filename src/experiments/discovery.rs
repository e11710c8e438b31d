//! When a search came upon each of the distinct defects that the triage after it tells apart.

use std::collections::HashMap;
use std::ffi::OsStr;
use std::path::Path;

use serde::Deserialize;
use serde::de::IgnoredAny;

use super::ExperimentError;
use crate::defects::reports::Member;
use crate::fuzzing::record::format::{ConfirmedRow, EvaluationRow};
use crate::fuzzing::record::{Lesson, read_defects, read_lessons, read_summary};
use msf_support::order::Order;
use msf_support::storage::{names, read_json, read_rows};

/// When the confirmed defects of one run were found, in CPU seconds that the search was charged
/// with, unless said otherwise.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct Discovery {
    /// When the first script of each was evaluated, in order.
    pub found: Vec<f64>,
    /// When the search was over.
    pub end: f64,
}

/// The list of a triage.
#[derive(Default, Deserialize)]
#[serde(default)]
struct List {
    defects: Vec<Defect>,
}

#[derive(Deserialize)]
struct Defect {
    members: Vec<Member>,
    confirmed: Option<IgnoredAny>,
    #[serde(default)]
    confirmed_by_run: bool,
}

impl Discovery {
    /// When a run confirmed its defects, in elapsed seconds; `None` if it has not recorded that.
    pub(crate) fn of_run(root: &Path) -> Result<Option<Self>, ExperimentError> {
        let rows: Vec<ConfirmedRow> = read_rows(&root.join(names::CONFIRMED))?;
        let end = read_summary(root)?.map_or(0.0, |summary| summary.wall_seconds);
        Ok((!rows.is_empty()).then(|| Self::of_counts(&rows, end)))
    }

    /// A defect that later joins another one never counts.
    fn of_counts(rows: &[ConfirmedRow], end: f64) -> Self {
        let mut found = Vec::new();
        let mut moment = 0.0;
        for row in rows {
            // A run that was killed goes on from the time of its checkpoint.
            moment = row.elapsed_seconds.max(moment);
            found.resize(row.defects, moment);
        }
        Discovery { found, end: end.max(moment) }
    }

    /// Of the defects that a run has confirmed itself. Each counts from the first script that
    /// was reduced and confirmed.
    pub(crate) fn of_store(root: &Path) -> Result<Self, ExperimentError> {
        let (moments, end) =
            moments(&read_rows(&root.join(names::EVALUATIONS))?, &read_lessons(root)?);
        let defects = crate::defects::store::Store::read(root)?
            .map_or_default(|store| store.confirmed_script_ids());
        Ok(Self::of(defects, &moments, end))
    }

    /// Reads it from the directory of a run whose triage is over.
    pub(crate) fn read(root: &Path) -> Result<Self, ExperimentError> {
        let rows: Vec<EvaluationRow> = read_rows(&root.join(names::EVALUATIONS))?;
        let (moments, end) = moments(&rows, &read_lessons(root)?);
        let mut script_ids = HashMap::new();
        for defect in read_defects(root)? {
            script_ids.insert(defect.folder.file_name().map(OsStr::to_owned), defect.record.id);
        }
        let list: Option<List> = read_json(&root.join(names::TRIAGE).join("triage.json"))?;
        let confirmed = list
            .unwrap_or_default()
            .defects
            .into_iter()
            .filter(|it| it.confirmed.is_some() || it.confirmed_by_run);
        let members = confirmed.map(|defect| {
            // By the name of its folder: the experiment's may be elsewhere by now.
            let name = |path: &str| {
                Path::new(path).parent().and_then(Path::file_name).map(OsStr::to_owned)
            };
            defect
                .members
                .iter()
                .filter_map(|member| script_ids.get(&name(&member.path)).copied())
                .collect()
        });
        Ok(Self::of(members.collect(), &moments, end))
    }

    /// Of defects, each given by the scripts that are it, and of the moments in which
    /// scripts were evaluated. What was evaluated at an unknown moment counts as found at the
    /// end.
    fn of(defects: Vec<Vec<u32>>, moments: &HashMap<u32, f64>, end: f64) -> Self {
        let first = |members: Vec<u32>| {
            let known = members.iter().filter_map(|id| moments.get(id)).copied();
            known.fold(end, f64::min)
        };
        let mut found: Vec<f64> = defects.into_iter().map(first).collect();
        found.order_by(f64::total_cmp);
        Discovery { found, end }
    }

    /// How many defects were found by then.
    pub(crate) fn by(&self, seconds: f64) -> usize {
        self.found.partition_point(|moment| *moment <= seconds)
    }
}

/// The CPU seconds that the search was charged with when each script was evaluated, one after
/// the other, and those of the whole search. A lesson comes before its generation.
fn moments(rows: &[EvaluationRow], lessons: &[Lesson]) -> (HashMap<u32, f64>, f64) {
    let mut open = lessons.to_vec();
    let mut charged = 0.0;
    let mut moments = HashMap::new();
    for row in rows {
        open.retain(|lesson| {
            let is_before = lesson.generation <= row.generation;
            charged += if is_before { lesson.solver_seconds } else { 0.0 };
            !is_before
        });
        charged += row.charged_seconds.unwrap_or(row.solver_seconds);
        moments.insert(row.id, charged);
    }
    let end = charged + open.iter().map(|lesson| lesson.solver_seconds).sum::<f64>();
    (moments, end)
}

/// The moment by which half of the runs had found so many defects (1, 2, …): of an even number of
/// runs, the earlier of the two in the middle; `None` if fewer than half ever did.
pub(super) fn time_to(runs: &[Discovery], defects: usize) -> Option<f64> {
    let place = defects.checked_sub(1)?;
    let moment = |run: &Discovery| run.found.get(place).copied().unwrap_or(f64::INFINITY);
    let mut moments: Vec<f64> = runs.iter().map(moment).collect();
    moments.order_by(f64::total_cmp);
    let middle = moments.len().checked_sub(1)? / 2;
    Some(moments[middle]).filter(|moment| moment.is_finite())
}

/// The mean number of defects that the runs had found by then; `None` of no runs. A run that is
/// over keeps what it has.
pub(super) fn mean_by(runs: &[Discovery], seconds: f64) -> Option<f64> {
    let counts: Vec<f64> = runs.iter().map(|run| run.by(seconds) as f64).collect();
    super::statistics::mean(&counts)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn run(found: &[f64]) -> Discovery {
        Discovery { found: found.to_vec(), end: 100.0 }
    }

    #[test]
    fn a_defect_is_found_when_its_first_script_is_evaluated() {
        let moments = HashMap::from([(1, 10.0), (2, 20.0), (3, 30.0)]);
        let found = Discovery::of(vec![vec![3, 2], vec![1], vec![99]], &moments, 40.0);
        assert_eq!(found, Discovery { found: vec![10.0, 20.0, 40.0], end: 40.0 });
        assert_eq!([9.9, 10.0, 25.0, 40.0].map(|seconds| found.by(seconds)), [0, 1, 2, 3]);
    }

    #[test]
    fn a_defect_that_joins_another_never_counts() {
        let rows = [(0.0, 0), (5.0, 1), (7.0, 2), (8.0, 1), (9.0, 3)]
            .map(|(elapsed_seconds, defects)| ConfirmedRow { elapsed_seconds, defects });
        assert_eq!(Discovery::of_counts(&rows, 100.0), run(&[5.0, 9.0, 9.0]));
    }

    #[test]
    fn the_kth_defect_is_reached_when_half_of_the_runs_have_it() {
        let runs = [run(&[5.0, 50.0]), run(&[9.0]), run(&[7.0, 60.0]), run(&[])];
        assert_eq!(time_to(&runs, 1), Some(7.0));
        assert_eq!(time_to(&runs, 2), Some(60.0), "two of four");
        assert_eq!(time_to(&runs[..3], 2), Some(60.0));
        assert_eq!(time_to(&runs, 3), None);
        assert_eq!(time_to(&[runs[0].clone(), run(&[]), run(&[])], 1), None, "one of three");
        assert_eq!((time_to(&[], 1), time_to(&runs, 0)), (None, None));
        assert_eq!(mean_by(&runs, 8.0), Some(0.5));
        assert_eq!((mean_by(&runs, 100.0), mean_by(&[], 1.0)), (Some(1.25), None));
    }

    #[test]
    fn lessons_are_paid_for_before_the_generation_that_they_decide() {
        let row = |id: u32, generation: u32, charged: f64| {
            let text = format!("{id},{generation},0,,,,,0,,0,0,,,0,0,,,,true,,9,,,{charged}");
            let header = msf_support::storage::table::columns::<EvaluationRow>().join(",");
            let table = format!("{header}\n{text}\n");
            csv::Reader::from_reader(table.as_bytes()).deserialize().next().unwrap().unwrap()
        };
        let rows = [row(0, 0, 1.0), row(1, 0, 2.0), row(2, 1, 4.0)];
        let lesson =
            |generation, solver_seconds| Lesson { generation, solver_seconds, ..Lesson::default() };
        let (moments, end) = moments(&rows, &[lesson(1, 10.0), lesson(2, 20.0)]);
        assert_eq!([0, 1, 2].map(|id| moments[&id]), [1.0, 3.0, 17.0]);
        assert_eq!(end, 37.0);
    }
}
