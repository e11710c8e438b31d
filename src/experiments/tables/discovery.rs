//! When distinct defects were found: how many by when, and when the k-th.

use super::collect::Collected;
use super::layout::{Table, grouped, or_none};
use crate::experiments::ExperimentError;
use crate::experiments::discovery::{Discovery, mean_by, time_to};

/// Moments of the curve in its file.
const STEPS: u32 = 100;
/// Of those, the ones that people see: every so many.
const SHOWN: u32 = 20;
/// Which of the defects, counted, are asked when they were found.
const COUNTS: [(usize, &str); 8] = [
    (1, "seconds_to_1"),
    (2, "seconds_to_2"),
    (3, "seconds_to_3"),
    (4, "seconds_to_4"),
    (6, "seconds_to_6"),
    (8, "seconds_to_8"),
    (12, "seconds_to_12"),
    (16, "seconds_to_16"),
];
/// What stands where fewer than half of the runs got so far.
const NOT_REACHED: &str = "not reached";

/// The tables; none if runs are not triaged.
pub(super) fn tables(collected: &Collected<'_>) -> Result<Vec<Table>, ExperimentError> {
    if !collected.searches.triages() {
        return Ok(Vec::new());
    }
    let mut arms = Vec::new();
    for arm in &collected.arms {
        let runs: Result<Vec<Discovery>, _> =
            arm.runs.iter().map(|(_, root, _)| Discovery::read(root)).collect();
        arms.push(Found { name: &arm.arm.name, label: arm.arm.label(), runs: runs? });
    }
    let finished = collected.finished();
    Ok(vec![curves(&arms, &finished), times(&arms, &finished)])
}

/// What the runs of one arm found.
struct Found<'a> {
    name: &'a str,
    label: &'a str,
    runs: Vec<Discovery>,
}

/// How many defects there were by when.
fn curves(arms: &[Found<'_>], finished: &str) -> Table {
    let end = arms.iter().flat_map(|arm| &arm.runs).map(|run| run.end).fold(0.0, f64::max);
    let moment = |step: u32| end * f64::from(step) / f64::from(STEPS);
    let title = "Defects by the solver time of the search";
    let note = format!(
        "Means over the runs after the given CPU seconds of search, including pattern learning. A \
         defect counts from the evaluation of the first script that the triage assigns to it. \
         {finished}."
    );

    let mut table = Table::new("discovery", title, &note);
    let mut columns = table.fill(arms);
    columns.show("Method", |it| it.label).show("Runs", |it| it.runs.len());
    for seconds in (1..=STEPS).filter(|step| step.is_multiple_of(SHOWN)).map(moment) {
        columns.show(&format!("{} s", grouped(seconds, 0)), |it| {
            or_none(mean_by(&it.runs, seconds), |mean| grouped(mean, 1))
        });
    }

    let points = arms.iter().flat_map(|arm| {
        (0..=STEPS).map(moment).filter_map(move |at| Some((arm, at, mean_by(&arm.runs, at)?)))
    });
    table
        .fill(points)
        .store("arm", |(arm, ..)| arm.name)
        .store("runs", |(arm, ..)| arm.runs.len())
        .store("seconds", |(_, seconds, _)| seconds)
        .store("distinct", |(.., mean)| mean);
    table
}

/// When the k-th was found.
fn times(arms: &[Found<'_>], finished: &str) -> Table {
    let title = "Solver time of the search until the k-th defect";
    let note = format!(
        "Medians over the runs, in CPU seconds charged to the search: by then, half of the runs \
         had found k defects. {finished}."
    );

    let mut table = Table::new("discovery-times", title, &note);
    let mut columns = table.fill(arms);
    columns.show("Method", |it| it.label).store("arm", |it| it.name);
    columns.add("Runs", "runs", |it| it.runs.len());
    for (count, key) in COUNTS {
        columns.store_some(key, |it| time_to(&it.runs, count));
        columns.show(&format!("{count} (s)"), |it| {
            time_to(&it.runs, count).map_or(NOT_REACHED.to_owned(), |time| grouped(time, 0))
        });
    }
    table
}

#[cfg(test)]
mod tests {
    use super::super::layout::Format;
    use super::*;

    #[test]
    fn the_tables_say_how_many_by_when_and_when_the_kth() {
        let run = |found: &[f64], end: f64| Discovery { found: found.to_vec(), end };
        let arms = [
            Found {
                name: "a",
                label: "Arm A",
                runs: vec![run(&[10.0, 30.0], 100.0), run(&[50.0], 90.0)],
            },
            Found { name: "b", label: "Arm B", runs: Vec::new() },
        ];
        let curves = curves(&arms, "2 of 4 runs are finished");
        assert_eq!(curves.headings, ["Method", "Runs", "20 s", "40 s", "60 s", "80 s", "100 s"]);
        assert_eq!(curves.rows[0], ["Arm A", "2", "0.5", "1.0", "1.5", "1.5", "1.5"]);
        assert_eq!(curves.rows[1], ["Arm B", "0", "–", "–", "–", "–", "–"]);
        assert_eq!(curves.records.len(), 101, "an arm without runs has no curve");
        assert_eq!(curves.records[30], ["a", "2", "30", "1"]);
        let times = times(&arms, "2 of 4 runs are finished");
        assert_eq!(times.rows[0][..5], ["Arm A", "2", "10", "30", "not reached"]);
        let csv = Format::Csv.of(&times);
        assert!(csv.contains("\na,2,10,30,,,,,,\nb,0,,,,,,,,\n"), "{csv}");
    }
}
