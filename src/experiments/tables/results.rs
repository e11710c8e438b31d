//! The paper's Table I with its own numbers beside ours, and a second table with our columns.

use super::census;
use super::collect::{ArmRuns, Collected};
use super::column::Column;
use super::layout::{Table, or_none, with_spread};
use super::measure::Measure;
use crate::experiments::ExperimentError;
use crate::experiments::statistics::mean;
use msf_support::duration::format_duration;
use msf_support::number::counted;

pub(super) const NAME: &str = "results";

const PAPERS: [Measure; 5] = [
    Measure::TOTAL_LINES,
    Measure::MEAN_LINES,
    Measure::MEAN_T_SCORE,
    Measure::TIMEOUTS,
    Measure::MEAN_COMPLEXITY,
];
const OURS: [Measure; 3] = [Measure::EVALUATIONS, Measure::DEFECTS, Measure::CORE_SECONDS];
/// These appear only if they are chosen.
const OTHERS: [Measure; 4] = [
    Measure::HYPERVOLUME,
    Measure::GENERATIONS,
    Measure::CONVERGENCE_SECONDS,
    Measure::CHARGED_SECONDS,
];

#[derive(Clone, Debug, Default, PartialEq, clap::Args)]
#[command(next_help_heading = "Table of results")]
pub(crate) struct Choice {
    /// Its columns, by their names in runs.csv [default: those of the paper's Table I]
    #[arg(long, value_name = "NAME", value_delimiter = ',')]
    columns: Vec<String>,
    /// Give each mean with the standard deviation of the runs
    #[arg(long)]
    spread: bool,
}

/// `results` has the chosen columns, and `further` has ours. The CSV file of `results` has both.
pub(super) fn tables(
    collected: &Collected<'_>,
    choice: &Choice,
) -> Result<[Table; 2], ExperimentError> {
    let Collected { plan, searches, .. } = collected;
    let papers = PAPERS.each_ref().map(Column::of_measure);
    let others = OTHERS.each_ref().map(Column::of_measure);
    let mut ours: Vec<Column> = OURS.iter().map(Column::of_measure).collect();
    ours.extend(searches.triages().then(|| Column::of_measure(&Measure::DISTINCT)));
    ours.extend(census::columns(searches));

    let all = || papers.iter().chain(&ours).chain(&others);
    let find = |name: &String| {
        all().find(|it| it.key == name).ok_or_else(|| ExperimentError::NoColumn {
            name: name.clone(),
            columns: all().map(|it| it.key).collect::<Vec<_>>().join(", "),
        })
    };
    let mut chosen: Vec<&Column> = choice.columns.iter().map(find).collect::<Result<_, _>>()?;
    let unstored = others.iter().filter(|it| choice.columns.iter().any(|name| name == it.key));
    if chosen.is_empty() {
        chosen.extend(&papers);
    }

    let mut results = show(Table::new(NAME, &plan.title, ""), collected, &chosen, choice.spread);
    let (usual, optional) = ours.split_at(OURS.len());
    store(&mut results, collected, papers.iter().chain(usual));
    let mut columns = results.fill(&collected.arms);
    for column in &papers {
        columns.store_some(&format!("paper_{}", column.key), |arm| column.published(arm));
    }
    store(&mut results, collected, optional.iter().chain(unstored));

    let further = Table::new("further", "Further measures of the searches", "");
    let mut further = show(further, collected, &Vec::from_iter(&ours), choice.spread);
    store(&mut further, collected, ours.iter());
    Ok([results, further])
}

fn store<'a>(table: &mut Table, collected: &Collected<'_>, all: impl Iterator<Item = &'a Column>) {
    let mut columns = table.fill(&collected.arms);
    for column in all {
        columns.store_some(column.key, |arm| mean(&column.values(arm)));
    }
}

/// Adds what people read, with a note on just these columns.
fn show(mut table: Table, collected: &Collected<'_>, shown: &[&Column], spread: bool) -> Table {
    let arms = &collected.arms;
    let mut columns = table.fill(arms);
    columns.show("Method", |it| it.arm.label()).store("arm", |it| &it.arm.name);
    columns.store("runs", |it| it.runs.len());

    // The paper's table has no room for a column that says the same in each row.
    let runs = if arms.iter().all(|it| it.runs.len() == arms[0].runs.len()) {
        counted(arms[0].runs.len(), "run")
    } else {
        columns.show("Runs", |it| it.runs.len());
        "the runs".to_owned()
    };
    for column in shown {
        columns.show(&column.heading, |arm| render_cell(column, arm, spread));
    }

    let is_published = |it: &&Column| collected.arms.iter().any(|arm| it.published(arm).is_some());
    let mut sentences = vec![format!(
        "Means over {runs}{}{}.",
        if spread { " ± their standard deviation" } else { "" },
        if shown.iter().any(is_published) { "; the paper's values are in parentheses" } else { "" }
    )];
    sentences.extend(shown.iter().filter_map(|it| explain(it, collected)));
    sentences.push(collected.finished() + ".");
    sentences.dedup();
    Table { note: sentences.join(" "), ..table }
}

fn explain(column: &Column, collected: &Collected<'_>) -> Option<String> {
    let Collected { plan, searches, arms } = collected;
    let has_paper = arms.iter().any(|arm| column.published(arm).is_some());
    let of_paper = |limit| if has_paper { format!(" (the paper: {limit})") } else { String::new() };

    let meaning = match column.key {
        "total_lines" => "lines of the target that a whole search ran".to_owned(),
        "mean_lines" => "lines that a script of the result set runs".to_owned(),
        "mean_t_score" => {
            let configs = arms.iter().filter_map(|it| searches.config(it.arm, plan.seed).ok());
            let limit = format_duration(configs.map(|it| it.limit).max()?);
            format!("Eq. 1, at a limit of at most {limit}{}", of_paper("5s"))
        }
        "timeouts" => {
            let limit = format_duration(searches.measure_limit);
            format!(
                "scripts of the result set that the target does not answer in {limit}{}",
                of_paper("40m")
            )
        }
        "mean_complexity" => "Eq. 2".to_owned(),
        "defects" => "timeouts that the reference answers in a tenth of their limit".to_owned(),
        "core_seconds" => "all CPU time, with the runs that a search is not charged for".to_owned(),
        "distinct" => "causes that the triage confirmed within its budget".to_owned(),
        "causes_kept" => "defects among the result set's slow scripts".to_owned(),
        "causes_found" => "defects among all slow scripts".to_owned(),
        "timeouts_before" | "timeouts_after" => {
            return Some("Other releases run the result set at the limit of the search.".into());
        }
        _ => return None,
    };
    Some(format!("{}: {meaning}.", column.heading.split(" (").next()?))
}

fn render_cell(column: &Column, arm: &ArmRuns<'_>, spread: bool) -> String {
    let values = column.values(arm);
    let text = |value| column.text(value);
    let ours = if spread { with_spread(&values, text) } else { or_none(mean(&values), text) };
    let Some(theirs) = column.published(arm).map(text) else { return ours };

    // The paper prints no zeros that say nothing.
    format!("{ours} ({})", theirs.trim_end_matches('0').trim_end_matches('.'))
}
