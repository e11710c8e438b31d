//! Scripts, and CPU time of the solver, until a defect is found, by the bounds of STORM (its RQ3,
//! Figs. 4 and 5).

use super::hunted::{FinishedHunt, Hunted};
use super::layout::{Table, grouped, halves, or_none};
use crate::experiments::statistics::median;
use crate::experiments::{Arm, Defect};
use msf_support::duration::format_duration;

/// What the hunts under two bounds came to.
#[derive(Clone, Copy, Debug, PartialEq)]
struct Cell {
    runs: usize,
    found: usize,
    /// A run that did not find the defect counts as one that takes for ever.
    scripts: Option<f64>,
    seconds: Option<f64>,
}

impl Cell {
    fn of(runs: &[&FinishedHunt<'_>]) -> Cell {
        let typical = |value: fn(&FinishedHunt<'_>) -> f64| {
            let values: Vec<f64> =
                runs.iter().map(|run| if run.found { value(run) } else { f64::INFINITY }).collect();
            median(&values).filter(|value| value.is_finite())
        };
        Cell {
            runs: runs.len(),
            found: runs.iter().filter(|run| run.found).count(),
            scripts: typical(|run| run.scripts as f64),
            seconds: typical(|run| run.seconds),
        }
    }
}

/// The bounds of an arm that compares them: of the depth, of the assertions. One that minimises is
/// a column of `sizes`.
fn bounds(arm: &Arm) -> Option<(u32, u32)> {
    arm.hunt.depth.zip(arm.hunt.assertions).filter(|_| !arm.hunt.minimises())
}

/// Both tables: scripts, seconds.
pub(super) fn tables(hunted: &Hunted<'_>) -> [Table; 2] {
    let distinct = |of: fn((u32, u32)) -> u32| {
        let mut values: Vec<u32> = hunted.plan.arms.iter().filter_map(bounds).map(of).collect();
        values.sort_unstable();
        values.dedup();
        values
    };
    let (depths, assertions) =
        (distinct(|(depth, _)| depth), distinct(|(_, assertions)| assertions));
    let cell = |defect: Option<&Defect>, depth: u32, assertions: u32| {
        let arms = hunted.plan.arms.iter().filter(|arm| bounds(arm) == Some((depth, assertions)));
        Cell::of(&arms.flat_map(|arm| hunted.of(&arm.name, defect)).collect::<Vec<_>>())
    };

    let mut rows = Vec::new();
    let each = hunted.hunts.defects.iter().map(Some).filter(|_| hunted.hunts.defects.len() > 1);
    for defect in [None].into_iter().chain(each) {
        for &depth in &depths {
            let cells: Vec<_> =
                assertions.iter().map(|&it| (it, cell(defect, depth, it))).collect();
            rows.push((defect.map_or("all", |defect| defect.name.as_str()), depth, cells));
        }
    }

    let what = "by the bounds of depth (rows) and assertions (columns)";
    let of_all = |depth, assertions| cell(None, depth, assertions).scripts;
    let scripts = Table::new(
        "iterations",
        &format!("Scripts until a defect is found, {what}"),
        &(note(hunted) + &gain(&depths, &assertions, of_all)),
    );
    let title = format!("CPU seconds of the solver until a defect is found, {what}");
    let seconds = Table::new("iteration-seconds", &title, &note(hunted));
    [
        fill(scripts, &rows, "median_instances", |it| it.scripts, halves),
        fill(seconds, &rows, "median_seconds", |it| it.seconds, |it| grouped(it, 2)),
    ]
}

/// A defect, a depth, and a cell for each bound of assertions.
type Row<'a> = (&'a str, u32, Vec<(u32, Cell)>);

fn fill(
    mut table: Table,
    rows: &[Row<'_>],
    key: &str,
    value: fn(&Cell) -> Option<f64>,
    text: fn(f64) -> String,
) -> Table {
    let mut columns = table.fill(rows);
    columns.show("Defect", |(name, ..)| name).show("Depth", |(_, depth, _)| depth);
    for (index, (assertions, _)) in rows.iter().take(1).flat_map(|row| &row.2).enumerate() {
        columns.show(&format!("{assertions} assertions"), |(.., cells)| {
            let (_, cell) = &cells[index];
            said(cell, or_none(value(cell), text))
        });
    }

    table
        .fill(rows.iter().flat_map(|row| row.2.iter().map(move |it| (row, it))))
        .store("defect", |((name, ..), _)| name)
        .store("depth", |((_, depth, _), _)| depth)
        .store("assertions", |(_, (assertions, _))| assertions)
        .store("runs", |(_, (_, cell))| cell.runs)
        .store("found", |(_, (_, cell))| cell.found)
        .store_some(key, |(_, (_, cell))| value(cell))
        .finish()
}

fn note(hunted: &Hunted<'_>) -> String {
    let first = hunted.plan.arms.iter().find(|arm| bounds(arm).is_some());
    let config = first.and_then(|arm| hunted.hunts.config_of(arm).ok());
    let sizes = config.map_or(String::new(), |config| {
        let (scripts, limit) = (config.scripts, format_duration(config.limit));
        format!(" within at most {scripts} scripts, {limit} of CPU time each")
    });
    format!(
        "Medians over the runs, for all defects together and then for each. In parentheses: how \
         many runs found the defect{sizes}, if not all did. –: half of the runs did not find it. \
         {}.",
        hunted.finished()
    )
}

/// How much a large bound of assertions gains, beside what the paper says of its Fig. 4, which
/// prints no numbers.
fn gain(depths: &[u32], assertions: &[u32], median: impl Fn(u32, u32) -> Option<f64>) -> String {
    let (Some(&depth), Some(&least), Some(&most)) =
        (depths.first(), assertions.first(), assertions.last())
    else {
        return String::new();
    };
    let Some((small, large)) = median(depth, least).zip(median(depth, most)) else {
        return String::new();
    };
    format!(
        " At depth {depth}, {least} assertions take {:.1} times the scripts of {most} (in the \
         paper up to 12 times at depth 4).",
        small / large
    )
}

fn said(cell: &Cell, value: String) -> String {
    if cell.found < cell.runs { format!("{value} ({}/{})", cell.found, cell.runs) } else { value }
}
