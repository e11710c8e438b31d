//! How much of the solver the arms cover (`TypeFuzz`'s Fig. 7), and what one covers that another
//! does not.

use super::covering::{Covering, CoveringArm, Sum};
use super::layout::{Table, grouped, halves, or_none};
use crate::experiments::ExperimentError;
use crate::experiments::arm::PaperRow;
use crate::experiments::statistics::median;
use msf_solvers::coverage::{CoverageError, CoverageTotals, Share};
use msf_support::number::counted;

/// What is counted: its heading, and where it stands in totals and in the paper's row.
struct CoverageUnit {
    heading: &'static str,
    /// Its CSV columns in the table of shares, and in that of gains.
    share_keys: [&'static str; 4],
    gain_keys: [&'static str; 3],
    share: fn(&CoverageTotals) -> Share,
    paper: fn(&PaperRow) -> Option<f64>,
    /// The paper's number, where it prints no percentage.
    counted: fn(&PaperRow) -> Option<f64>,
}

const KINDS: [CoverageUnit; 3] = [
    CoverageUnit {
        heading: "Lines",
        share_keys: ["lines", "all_lines", "lines_percent", "paper_lines_percent"],
        gain_keys: ["lines_gain", "lines_more", "paper_lines_gain"],
        share: |totals| totals.lines,
        paper: |paper| paper.lines,
        counted: |paper| paper.line_count,
    },
    CoverageUnit {
        heading: "Functions",
        share_keys: ["functions", "all_functions", "functions_percent", "paper_functions_percent"],
        gain_keys: ["functions_gain", "functions_more", "paper_functions_gain"],
        share: |totals| totals.functions,
        paper: |paper| paper.functions,
        counted: |paper| paper.function_count,
    },
    CoverageUnit {
        heading: "Branches",
        share_keys: ["branches", "all_branches", "branches_percent", "paper_branches_percent"],
        gain_keys: ["branches_gain", "branches_more", "paper_branches_gain"],
        share: |totals| totals.branches,
        paper: |paper| paper.branches,
        counted: |_| None,
    },
];

impl CoverageUnit {
    fn share_of(&self, sum: &Sum) -> Share {
        (self.share)(&sum.covered.totals())
    }

    fn percent(&self, arm: &CoveringArm<'_>) -> Option<f64> {
        arm.median(|sum| self.share_of(sum).percent())
    }

    fn count(&self, arm: &CoveringArm<'_>) -> Option<f64> {
        arm.median(|sum| self.share_of(sum).covered as f64)
    }

    fn published(&self, arm: &CoveringArm<'_>) -> Option<f64> {
        arm.arm.paper.as_ref().and_then(self.paper)
    }

    /// An arm's share, with the paper's beside it.
    fn describe_share(&self, arm: &CoveringArm<'_>) -> String {
        let ours = or_none(self.percent(arm), |percent| format!("{percent:.1} %"));
        let counted = arm.arm.paper.as_ref().and_then(self.counted);
        match (self.published(arm), self.count(arm).zip(counted)) {
            (Some(paper), _) => format!("{ours} ({paper:.1} %)"),
            (None, Some((count, paper))) => {
                format!("{ours}: {} ({})", grouped(count, 0), grouped(paper, 0))
            }
            (None, None) => ours,
        }
    }

    /// Percentage points, for each repeat in which both arms are finished.
    fn gains(&self, (later, earlier): Pair<'_>) -> Vec<f64> {
        let sums = pairs(later, earlier);
        sums.map(|(one, other)| self.share_of(one).percent() - self.share_of(other).percent())
            .collect()
    }

    fn repeats_with_gain(&self, pair: Pair<'_>) -> usize {
        self.gains(pair).iter().filter(|gain| **gain > 0.0).count()
    }

    fn published_gain(&self, (later, earlier): Pair<'_>) -> Option<f64> {
        Some(self.published(later)? - self.published(earlier)?)
    }

    fn describe_gain(&self, pair: Pair<'_>) -> String {
        let gains = self.gains(pair);
        let more = self.repeats_with_gain(pair);
        let paper = self.published_gain(pair).map_or(String::new(), |it| format!(" [{it:+.1}]"));
        or_none(median(&gains), |gain| format!("{gain:+.2} ({more}/{}){paper}", gains.len()))
    }
}

type Pair<'a> = (&'a CoveringArm<'a>, &'a CoveringArm<'a>);

pub(super) fn tables(covering: &Covering<'_>) -> Result<[Table; 3], ExperimentError> {
    // Sets of different builds were refused when they were read.
    let beyond =
        only_here(covering).map_err(|error| ExperimentError::Refused(error.to_string()))?;
    Ok([shares(covering), beyond, gains(covering)])
}

/// How much each arm covers.
fn shares(covering: &Covering<'_>) -> Table {
    let note = format!(
        "Coverage of {} in per cent: medians over the repeats, with the paper's values in \
         parentheses. A union is the combined coverage of its parts within a repeat. {} {}.",
        covering.solver(),
        refusals(covering),
        covering.finished()
    );

    let mut table = Table::new("coverage", "Covered lines, functions and branches", &note);
    let mut columns = table.fill(&covering.arms);
    columns
        .show("Arm", |it| it.arm.label())
        .store("arm", |it| &it.arm.name)
        .store("repeats", |it| it.repeats.len())
        .store_some("scripts", |it| it.median(|sum| sum.scripts as f64));
    for kind in &KINDS {
        let [count, total, percent, paper] = kind.share_keys;
        columns
            .show(kind.heading, |it| kind.describe_share(it))
            .store_some(count, |it| kind.count(it))
            .store_some(total, |it| it.repeats.values().next().map(|sum| kind.share_of(sum).total))
            .store_some(percent, |it| kind.percent(it))
            .store_some(paper, |it| kind.published(it));
    }
    columns
        .show("Scripts", |it| or_none(it.median(|sum| sum.scripts as f64), halves))
        .show("CPU seconds", |it| or_none(it.median(|sum| sum.seconds), |it| grouped(it, 0)))
        .store_some("solver_seconds", |it| it.median(|sum| sum.seconds));
    table
}

/// How many of the scripts the solver did not take to their end.
fn refusals(covering: &Covering<'_>) -> String {
    let (scripts, without) = covering.scripts();
    let refused = covering.answered(&["error", "unsupported"]);
    let ended = covering.answered(&["timeout", "memout"]);
    let lost = match without {
        0 => String::new(),
        without => {
            format!(" {} wrote no counters and add no coverage.", grouped(without as f64, 0))
        }
    };
    let barren = match covering.seeds_left_out() {
        0 => String::new(),
        seeds => {
            format!(" Some seeds gave no scripts (at most {} in a run).", counted(seeds, "seed"))
        }
    };
    format!(
        "Of {} scripts the solver refused {}, and {} hit the time or memory limit; their coverage \
         up to that point counts.{lost}{barren}",
        grouped(scripts as f64, 0),
        grouped(refused as f64, 0),
        grouped(ended as f64, 0)
    )
}

/// What each arm covers that each other one does not.
fn only_here(covering: &Covering<'_>) -> Result<Table, CoverageError> {
    let mut all = Vec::new();
    for one in &covering.arms {
        for other in covering.arms.iter().filter(|other| other.arm.name != one.arm.name) {
            let beyond = pairs(one, other).map(|(one, other)| one.covered.beyond(&other.covered));
            let beyond: Vec<CoverageTotals> = beyond.collect::<Result<_, _>>()?;
            let counts = KINDS.map(|kind| {
                Vec::from_iter(beyond.iter().map(|it| (kind.share)(it).covered as f64))
            });
            all.push(((&one.arm.name, &other.arm.name), counts));
        }
    }

    let title = "Lines that the row's arm covers and the column's does not";
    let note = "Medians over the repeats. Two arms are complementary if each covers lines that the \
                other misses.";
    let mut table = Table::new("only-here", title, note);
    let mut columns = table.fill(&covering.arms);
    columns.show("only in", |one| one.arm.label());
    for other in &covering.arms {
        columns.show(other.arm.label(), |one| {
            let found = all.iter().find(|(names, _)| *names == (&one.arm.name, &other.arm.name));
            or_none(found.and_then(|(_, [lines, ..])| median(lines)), halves)
        });
    }

    Ok(table
        .fill(&all)
        .store("arm", |((one, _), _)| one)
        .store("other", |((_, other), _)| other)
        .store("repeats", |(_, [lines, ..])| lines.len())
        .store_some("lines", |(_, [lines, ..])| median(lines))
        .store_some("least_lines", |(_, [lines, ..])| lines.iter().copied().reduce(f64::min))
        .store_some("functions", |(_, [_, functions, _])| median(functions))
        .store_some("branches", |(_, [.., branches])| median(branches))
        .finish())
}

/// By how much later arms cover more than earlier ones, and whether they do in each repeat.
fn gains(covering: &Covering<'_>) -> Table {
    let title = "How much more one arm covers than another, in percentage points";
    let note = "Medians of the differences within each repeat. In parentheses: the repeats in \
                which the first arm covers more. In brackets: the paper's difference.";
    let arms = &covering.arms;
    let all = arms
        .iter()
        .enumerate()
        .flat_map(|(index, later)| arms[..index].iter().map(move |earlier| (later, earlier)));

    let mut table = Table::new("gains", title, note);
    let mut columns = table.fill(all);
    columns
        .show("Arms", |(one, other)| format!("{} over {}", one.arm.label(), other.arm.label()))
        .store("arm", |(later, _)| &later.arm.name)
        .store("other", |(_, earlier)| &earlier.arm.name)
        .store("repeats", |(later, earlier)| pairs(later, earlier).count());
    for kind in &KINDS {
        let [gain, more, paper] = kind.gain_keys;
        columns
            .show(kind.heading, |pair| kind.describe_gain(pair))
            .store_some(gain, |pair| median(&kind.gains(pair)))
            .store(more, |pair| kind.repeats_with_gain(pair))
            .store_some(paper, |pair| kind.published_gain(pair));
    }
    table
}

/// What both came to, by the repeats in which both are finished.
fn pairs<'a>(
    one: &'a CoveringArm<'_>,
    other: &'a CoveringArm<'_>,
) -> impl Iterator<Item = (&'a Sum, &'a Sum)> {
    one.repeats.iter().filter_map(|(repeat, sum)| Some((sum, other.repeats.get(repeat)?)))
}

#[cfg(test)]
mod tests;
