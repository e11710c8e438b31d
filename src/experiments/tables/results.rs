//! The paper's Table I: means over the runs of each arm, the paper's own beside them.

use super::census;
use super::collect::Collected;
use super::column::Column;
use super::layout::Table;
use super::measure::Measure;
use crate::experiments::PaperRow;
use crate::experiments::statistics::mean;
use crate::support::duration::format_duration;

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
/// What stands where there is no number.
const NONE: &str = "–";

/// The table.
pub(super) fn table(collected: &Collected<'_>) -> Table {
    let Collected { plan, campaigns, .. } = collected;
    let usual: Vec<Column> = COLUMNS.iter().map(Column::of_measure).collect();
    let mut optional = Vec::new();
    if campaigns.triages() {
        optional.push(Column::of_measure(&Measure::DISTINCT));
    }
    optional.extend(census::columns(campaigns));

    let mut headings = vec!["Method".to_owned(), "Runs".to_owned()];
    headings.extend(usual.iter().chain(&optional).map(|column| column.heading.clone()));
    let mut columns = vec!["arm", "runs"];
    columns.extend(usual.iter().map(|column| column.key));
    columns.extend(PUBLISHED);
    columns.extend(optional.iter().map(|column| column.key));

    let (mut rows, mut records) = (Vec::new(), Vec::new());
    for arm in &collected.arms {
        let paper = arm.arm.paper.unwrap_or_default();
        let mean_of = |column: &Column| mean(&column.values(arm));
        let mut row = vec![arm.arm.label().to_owned(), arm.runs.len().to_string()];
        row.extend(usual.iter().chain(&optional).map(|it| cell(it, mean_of(it), &paper)));
        rows.push(row);

        let published = usual[..PUBLISHED.len()].iter().map(|column| column.published(&paper));
        let values = usual.iter().map(mean_of).chain(published).chain(optional.iter().map(mean_of));
        let mut record = vec![arm.arm.name.clone(), arm.runs.len().to_string()];
        record.extend(values.map(|value| value.map(|it| it.to_string()).unwrap_or_default()));
        records.push(record);
    }

    let limit = campaigns
        .config(collected.baseline().arm, plan.seed)
        .map(|config| config.limit)
        .unwrap_or_default();
    Table {
        name: "results".into(),
        title: plan.title.clone(),
        note: format!(
            "Means over the runs; the paper's values are in parentheses. {}. CPU limit in the \
             search {} (so that the t-score is at most {}; in the paper 5s and 10s); Num_timeout: \
             members of the result set on which the target ran out of time (or memory) in {} of \
             CPU time (in the paper 40m); Defects: those of them that the reference answered \
             within a tenth of that. Avg_tScore is Eq. 1 in every row; where the search is by the \
             target's time alone (StringFuzz's default, only time) the paper prints that time, at \
             most 5s. Eq. 1 saturates: among scripts that time out it differs only by the \
             reference's milliseconds, which are noisy. All arms get the same solver time, \
             counting only the solver runs that their search uses. Core time is the total CPU \
             time of a search, including other solver runs, repeated timings and the fuzzer's own \
             work (RQ3).{}{}",
            collected.finished(),
            format_duration(limit),
            format_duration(limit * 2),
            format_duration(campaigns.measure_limit),
            if campaigns.triages() { TOLD } else { "" },
            if campaigns.census.is_some() { census::NOTE } else { "" },
        ),
        headings,
        rows,
        columns,
        records,
    }
}

fn cell(column: &Column, mean: Option<f64>, paper: &PaperRow) -> String {
    let ours = mean.map_or_else(|| NONE.to_owned(), |mean| column.text(mean));
    match column.published(paper) {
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
