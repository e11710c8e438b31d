//! The paper's Table I: means over the runs of each arm, the paper's own beside them.

use super::census;
use super::collect::{ArmRuns, Collected};
use super::column::Column;
use super::layout::{Table, or_none};
use super::measure::Measure;
use crate::experiments::statistics::mean;
use msf_support::duration::format_duration;

/// The paper's columns, then three of ours.
const COLUMNS: [Measure; 8] = [
    Measure::TOTAL_LINES,
    Measure::MEAN_LINES,
    Measure::MEAN_T_SCORE,
    Measure::TIMEOUTS,
    Measure::MEAN_COMPLEXITY,
    Measure::EVALUATIONS,
    Measure::DEFECTS,
    Measure::CORE_SECONDS,
];
/// The keys of the paper's own values for the first of those columns.
const PUBLISHED: [&str; 5] = [
    "paper_total_lines",
    "paper_mean_lines",
    "paper_mean_t_score",
    "paper_timeouts",
    "paper_mean_complexity",
];
/// What the column of the triage is.
const TOLD: &str = " Distinct: defects that a triage has deduplicated and confirmed, within its \
                    own budget of solver time. It is a lower bound if that budget ends before the \
                    run's candidates do.";

/// The table.
pub(super) fn table(collected: &Collected<'_>) -> Table {
    let Collected { plan, searches, .. } = collected;
    let usual: Vec<Column> = COLUMNS.iter().map(Column::of_measure).collect();
    let mut optional = Vec::new();
    if searches.triages() {
        optional.push(Column::of_measure(&Measure::DISTINCT));
    }
    optional.extend(census::columns(searches));

    let limit = searches
        .config(collected.baseline().arm, plan.seed)
        .map(|config| config.limit)
        .unwrap_or_default();
    let note = format!(
        "Means over the runs; the paper's values are in parentheses. {}. CPU limit in the search \
         {} (so that the t-score is at most {}; in the paper 5s and 10s); Num_timeout: scripts of \
         the result set on which the target ran out of time (or memory) in {} of CPU time (in the \
         paper 40m); Defects: those of them that the reference answered within a tenth of that. \
         Avg_tScore is Eq. 1 in every row; where the search is by the target's time alone \
         (StringFuzz's default, only time) the paper prints that time, at most 5s. Eq. 1 \
         saturates: among scripts that time out it differs only by the reference's milliseconds, \
         which are noisy. All arms get the same solver time, counting only the solver runs that \
         their search uses. Core time is the total CPU time of a search, including other solver \
         runs, repeated timings and the fuzzer's own work (RQ3).{}{}",
        collected.finished(),
        format_duration(limit),
        format_duration(limit * 2),
        format_duration(searches.measure_limit),
        if searches.triages() { TOLD } else { "" },
        if searches.census.is_some() { census::NOTE } else { "" },
    );

    let mut table = Table::new("results", &plan.title, &note);
    let mut columns = collected.fill(&mut table);
    for column in usual.iter().chain(&optional) {
        columns.show(&column.heading, |arm| cell(column, arm));
    }
    for column in &usual {
        columns.store_some(column.key, |arm| mean(&column.values(arm)));
    }
    for (key, column) in PUBLISHED.into_iter().zip(&usual) {
        columns.store_some(key, |arm| column.published(&arm.arm.paper.unwrap_or_default()));
    }
    for column in &optional {
        columns.store_some(column.key, |arm| mean(&column.values(arm)));
    }
    table
}

fn cell(column: &Column, arm: &ArmRuns<'_>) -> String {
    let ours = or_none(mean(&column.values(arm)), |mean| column.text(mean));
    match column.published(&arm.arm.paper.unwrap_or_default()) {
        Some(theirs) => {
            // As printed in the paper: without zeros that say nothing.
            let text = column.text(theirs);
            let text = if text.contains('.') {
                text.trim_end_matches('0').trim_end_matches('.')
            } else {
                &text
            };
            format!("{ours} ({text})")
        }
        None => ours,
    }
}
