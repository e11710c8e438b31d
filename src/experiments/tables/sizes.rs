//! How small each way of minimising makes the scripts that show a defect (STORM's RQ4, Table 4).

use super::hunted::Hunted;
use super::layout::{Table, halves, or_none};
use crate::defects::hunt::size::ScriptSize;
use crate::experiments::statistics::{mean, median};
use crate::experiments::{Arm, Defect};

/// Bytes, assertions, depth.
type Size = [f64; 3];

/// What one arm made of the scripts of one defect.
struct Reduced<'a> {
    defect: &'a Defect,
    arm: &'a Arm,
    found: usize,
    /// How many of them it took bytes away from.
    smaller: usize,
    /// Medians: of all, of those.
    before: Option<Size>,
    after: Option<Size>,
    /// Bytes that it took away, percent, the median; 0 from one that it did not make smaller.
    reduction: Option<f64>,
    /// CPU seconds that it took for all of them.
    seconds: f64,
}

impl<'a> Reduced<'a> {
    fn of(hunted: &Hunted<'_>, defect: &'a Defect, arm: &'a Arm) -> Self {
        let runs = hunted.of(&arm.name, Some(defect));
        let found: Vec<(ScriptSize, Option<ScriptSize>)> =
            runs.iter().filter_map(|run| Some((run.before?, run.smaller()))).collect();
        let kept = |before: ScriptSize, after: Option<ScriptSize>| {
            after.map_or(1.0, |after| after.bytes as f64 / before.bytes as f64)
        };
        let percent: Vec<f64> =
            found.iter().map(|&(before, after)| 100.0 * (1.0 - kept(before, after))).collect();
        Reduced {
            defect,
            arm,
            found: runs.iter().filter(|run| run.found).count(),
            smaller: found.iter().filter(|(_, after)| after.is_some()).count(),
            before: medians(found.iter().map(|(before, _)| *before)),
            after: medians(found.iter().filter_map(|(_, after)| *after)),
            reduction: median(&percent),
            seconds: runs.iter().filter_map(|run| run.minimising_seconds).sum(),
        }
    }

    fn describe(&self) -> String {
        if self.smaller < self.found && self.smaller > 0 {
            format!("{} ({}/{})", text(self.after), self.smaller, self.found)
        } else {
            text(self.after)
        }
    }
}

fn medians(sizes: impl Iterator<Item = ScriptSize>) -> Option<Size> {
    let all: Vec<Size> = sizes
        .map(|size| [size.bytes as f64, size.assertions as f64, f64::from(size.depth)])
        .collect();
    let of = |column: usize| median(&all.iter().map(|size| size[column]).collect::<Vec<_>>());
    Some([of(0)?, of(1)?, of(2)?])
}

pub(super) fn table(hunted: &Hunted<'_>) -> Table {
    let arms: Vec<&Arm> = hunted.plan.arms.iter().filter(|arm| arm.hunt.minimises()).collect();
    let mut all = Vec::new();
    for defect in &hunted.hunts.defects {
        let each: Vec<_> = arms.iter().map(|arm| Reduced::of(hunted, defect, arm)).collect();
        all.push((defect, each));
    }

    let title = "Script sizes before and after reduction: bytes / assertions / depth";
    let note = format!(
        "Medians over the repeats; within a repeat, all arms reduce the same script. Depth: \
         nesting of connectives, 0 for a predicate. –: no run produced a smaller script. If only \
         some did, their number is in parentheses and the sizes are theirs. Reductions: the share \
         of bytes removed, over all defects, and zero where no smaller script was produced; the \
         paper's values for its own defects are in parentheses. CPU seconds: the total of all \
         runs, counting solver time for the built-in reducer and the whole process tree for an \
         external one. {}.",
        hunted.finished()
    );
    let mut table = Table::new("sizes", title, &note);

    let mut columns = table.fill(&all);
    columns.show("Defect", |(defect, _)| &defect.name);
    // All arms have the same script in a repeat.
    columns.show("As found", |(_, each)| text(each.iter().find_map(|it| it.before)));
    let mut totals = ["mean reduction", "median reduction", "CPU seconds"]
        .map(|name| vec![name.to_owned(), String::new()]);
    for (index, arm) in arms.iter().enumerate() {
        columns.show(arm.label(), |(_, each)| each[index].describe());

        let of_arm: Vec<_> = all.iter().map(|(_, each)| &each[index]).collect();
        for (row, total) in totals.iter_mut().zip(sum_up(arm, &of_arm)) {
            row.push(total);
        }
    }
    table.rows.extend(totals);

    table
        .fill(all.iter().flat_map(|(_, each)| each))
        .store("defect", |it| &it.defect.name)
        .store("arm", |it| &it.arm.name)
        .store("found", |it| it.found)
        .store("reduced", |it| it.smaller)
        .store_some("bytes_before", |it| Some(it.before?[0]))
        .store_some("assertions_before", |it| Some(it.before?[1]))
        .store_some("depth_before", |it| Some(it.before?[2]))
        .store_some("bytes", |it| Some(it.after?[0]))
        .store_some("assertions", |it| Some(it.after?[1]))
        .store_some("depth", |it| Some(it.after?[2]))
        .store_some("reduction_percent", |it| it.reduction)
        .store_some("paper_reduction_percent", |it| it.arm.paper?.reduction)
        .store("minimising_seconds", |it| it.seconds);
    table
}

/// An arm's mean reduction, median reduction and CPU seconds over all defects.
fn sum_up(arm: &Arm, all: &[&Reduced<'_>]) -> [String; 3] {
    let reductions: Vec<f64> = all.iter().filter_map(|it| it.reduction).collect();
    let [mean, median] =
        [mean(&reductions), median(&reductions)].map(|it| or_none(it, |it| format!("{it:.1} %")));
    let paper = arm.paper.and_then(|paper| paper.reduction);
    let paper = paper.map_or(String::new(), |paper| format!(" ({paper} %)"));
    // An empty `sum()` would print as -0.0.
    let seconds = all.iter().fold(0.0, |sum, it| sum + it.seconds);
    [mean, median + &paper, format!("{seconds:.1}")]
}

fn text(size: Option<Size>) -> String {
    or_none(size, |size| size.map(halves).join(" / "))
}
