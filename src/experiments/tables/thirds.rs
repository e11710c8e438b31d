//! Whether searches run dry: the defects that they confirm in each third of their time.

use super::collect::Collected;
use super::layout::{Table, with_spread};
use crate::experiments::statistics::mean;
use crate::experiments::{Discovery, ExperimentError};

/// Each with its key, and the shares of a run's time between which it lies.
const PARTS: [(&str, &str, f64, f64); 4] = [
    ("First third", "first_third", f64::NEG_INFINITY, 1.0 / 3.0),
    ("Second third", "second_third", 1.0 / 3.0, 2.0 / 3.0),
    ("Last third", "last_third", 2.0 / 3.0, f64::INFINITY),
    ("Defects", "confirmed", f64::NEG_INFINITY, f64::INFINITY),
];

pub(super) fn table(collected: &Collected<'_>) -> Result<Table, ExperimentError> {
    let mut arms = Vec::new();
    for arm in &collected.arms {
        let runs = arm.runs.iter().filter_map(|(_, root, _)| Discovery::of_run(root).transpose());
        arms.push((arm.arm, runs.collect::<Result<Vec<_>, _>>()?));
    }

    let note = format!(
        "Different causes that a run confirmed in that part of its elapsed time: means over the \
         runs ± their standard deviation. {}.",
        collected.finished()
    );
    let mut table = Table::new("thirds", "Defects in each third of a run", &note);
    let mut columns = table.fill(&arms);
    columns.show("Method", |it| it.0.label()).store("arm", |it| &it.0.name);
    columns.add("Runs", "runs", |it| it.1.len());

    for (heading, key, from, to) in PARTS {
        let count = |run: &Discovery| (run.by(to * run.end) - run.by(from * run.end)) as f64;
        let counts = |runs: &[Discovery]| runs.iter().map(count).collect::<Vec<_>>();
        columns.show(heading, |it| with_spread(&counts(&it.1), |value| format!("{value:.1}")));
        columns.store_some(key, |it| mean(&counts(&it.1)));
    }
    Ok(table)
}
