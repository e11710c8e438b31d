//! What each reducer makes of the formulas that show a defect: time, size and reduction
//! (`DeltaSMT`'s Table 3).

use std::collections::HashMap;

use super::hunted::{FinishedHunt, Hunted};
use super::layout::{NONE, Table, rounded};
use crate::experiments::statistics::{mean, median};
use crate::experiments::{Arm, Defect};

/// The most formulas of one bug class that count, as in the paper.
const MOST_OF_A_CLASS: usize = 50;

/// The paper's Table 3, first the formulas without division, then those with a guarded one. Each
/// row has the solver, formulas, classes, seconds, bytes and reduction. A median stands in
/// parentheses where the paper's text gives it.
const PAPER: [[&str; 6]; 9] = [
    ["CVC3 1.5", "139", "9", "172 (14)", "2429 (918)", "98 %"],
    ["MathSAT 4.2.3", "50", "1", "10", "611", "97 %"],
    ["OpenSMT", "154", "4", "5 (2)", "492", "96 %"],
    ["Spear 2.7", "6", "1", "5", "401", "96 %"],
    ["Sword smt-comp", "1", "1", "4", "135", "99 %"],
    ["Beaver 1.1 rc1, division", "469", "12", "5", "319", "98 %"],
    ["MathSAT 4.2.3, division", "190", "5", "58 (13)", "3709 (715)", "76 % (91 %)"],
    ["Spear 2.7, division", "100", "2", "4", "228", "99 %"],
    ["Z3 1.2, division", "50", "1", "734 (648)", "254", "99 %"],
];

/// What one arm made of the formulas of one defect.
struct Reduced<'a> {
    defect: &'a Defect,
    arm: &'a Arm,
    formulas: usize,
    classes: usize,
    /// How many of them it made smaller.
    smaller: usize,
    /// One number for each formula: bytes as it was found and as it came out (the same where
    /// nothing smaller did), percent that was taken away, CPU seconds.
    before: Vec<f64>,
    after: Vec<f64>,
    reduction: Vec<f64>,
    seconds: Vec<f64>,
    /// Candidates that were judged, where that is known.
    candidates: Vec<f64>,
}

impl<'a> Reduced<'a> {
    fn of(hunted: &Hunted<'_>, defect: &'a Defect, arm: &'a Arm) -> Self {
        let runs = hunted.of(&arm.name, Some(defect));
        let (mut of_class, mut found) = (HashMap::<&str, usize>::new(), Vec::new());
        for &run in runs.iter().filter(|run| run.before.is_some()) {
            let seen = of_class.entry(run.class.as_deref().unwrap_or_default()).or_default();
            *seen += 1;
            if *seen <= MOST_OF_A_CLASS {
                found.push(run);
            }
        }
        let bytes = |run: &FinishedHunt<'_>| {
            let before = run.before.map_or(0, |size| size.bytes);
            (before as f64, run.smaller().map_or(before, |size| size.bytes) as f64)
        };
        let (before, after): (Vec<f64>, Vec<f64>) = found.iter().map(|run| bytes(run)).unzip();
        Reduced {
            defect,
            arm,
            formulas: found.len(),
            classes: of_class.len(),
            smaller: found.iter().filter(|run| run.smaller().is_some()).count(),
            reduction: before
                .iter()
                .zip(&after)
                .map(|(before, after)| 100.0 * (1.0 - after / before))
                .collect(),
            before,
            after,
            seconds: found.iter().filter_map(|run| run.minimising_seconds).collect(),
            candidates: found
                .iter()
                .filter_map(|run| Some(run.external.as_ref()?.candidates? as f64))
                .collect(),
        }
    }

    fn describe_formulas(&self) -> String {
        if self.smaller < self.formulas {
            format!("{} ({} smaller)", self.formulas, self.smaller)
        } else {
            self.formulas.to_string()
        }
    }
}

pub(super) fn table(hunted: &Hunted<'_>) -> Table {
    let mut all = Vec::new();
    for defect in &hunted.hunts.defects {
        let arms = hunted.plan.arms.iter().filter(|arm| arm.hunt.minimises());
        all.extend(arms.map(|arm| Reduced::of(hunted, defect, arm)));
    }

    let note = format!(
        "f: formulas, at most {MOST_OF_A_CLASS} per class; all reducers get the same formulas for \
         a defect. c: bug classes among the results, by crash message or, for wrong answers, by \
         the set of remaining operators. bytes: mean size before reduction. t: CPU seconds of the \
         reducer and its child processes. s: bytes after reduction; a formula that was not reduced \
         counts at its original size. r: bytes removed. t, s and r are means, with medians in \
         parentheses. The paper measured t on its own machine, and its formulas are in SMT-LIB \
         1.2. {}.",
        hunted.finished()
    );
    let mut table = Table::new("deltas", "Reducers compared on formulas that show a defect", &note);
    table
        .fill(&all)
        .add("Defect", "defect", |it| &it.defect.name)
        .show("Reducer", |it| it.arm.label())
        .store("arm", |it| &it.arm.name)
        .show("f", Reduced::describe_formulas)
        .store("formulas", |it| it.formulas)
        .store("reduced", |it| it.smaller)
        .add("c", "classes", |it| it.classes)
        .show("bytes", |it| rounded(mean(&it.before), 0))
        .store_some("bytes_before_mean", |it| mean(&it.before))
        .show("t in s", |it| pair(&it.seconds, 1, ""))
        .store_some("seconds_mean", |it| mean(&it.seconds))
        .store_some("seconds_median", |it| median(&it.seconds))
        .show("s in bytes", |it| pair(&it.after, 0, ""))
        .store_some("bytes_mean", |it| mean(&it.after))
        .store_some("bytes_median", |it| median(&it.after))
        .show("r", |it| pair(&it.reduction, 1, " %"))
        .store_some("reduction_percent_mean", |it| mean(&it.reduction))
        .store_some("reduction_percent_median", |it| median(&it.reduction))
        .store_some("candidates_mean", |it| mean(&it.candidates));

    for [solver, formulas, classes, seconds, bytes, reduction] in PAPER {
        let name = format!("paper: {solver}");
        let row = [name.as_str(), "DeltaSMT", formulas, classes, NONE, seconds, bytes, reduction];
        table.rows.push(row.map(str::to_owned).into());
    }
    table
}

/// A mean with its median in parentheses, if there is one.
fn pair(values: &[f64], digits: usize, unit: &str) -> String {
    let mean = rounded(mean(values), digits) + unit;
    match median(values) {
        Some(median) => format!("{mean} ({median:.digits$}{unit})"),
        None => mean,
    }
}
