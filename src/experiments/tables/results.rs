//! The paper's Table I with its own numbers beside ours, and a second table with our columns.

use super::collect::{ArmRuns, Collected};
use super::layout::{Table, or_none, trim_zeros, with_spread};
use super::measure::{Meaning, Measure, of_census};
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
const OTHERS: [Measure; 7] = [
    Measure::HYPERVOLUME,
    Measure::GENERATIONS,
    Measure::CONVERGENCE_SECONDS,
    Measure::CHARGED_SECONDS,
    Measure::ALL_SECONDS,
    Measure::SOLVED,
    Measure::SOLVED_IN_A_SECOND,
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
    let mut ours = OURS.to_vec();
    ours.extend(searches.triages().then_some(Measure::DISTINCT));
    ours.extend(of_census(searches));

    let all = || PAPERS.iter().chain(&ours).chain(&OTHERS);
    let find = |name: &String| {
        all().find(|it| it.key == name).ok_or_else(|| ExperimentError::NoColumn {
            name: name.clone(),
            columns: all().map(|it| it.key).collect::<Vec<_>>().join(", "),
        })
    };
    let mut chosen: Vec<&Measure> = choice.columns.iter().map(find).collect::<Result<_, _>>()?;
    let unstored = OTHERS.iter().filter(|it| choice.columns.iter().any(|name| name == it.key));
    if chosen.is_empty() {
        chosen.extend(&PAPERS);
    }

    let mut results = show(Table::new(NAME, &plan.title, ""), collected, &chosen, choice.spread);
    let (usual, optional) = ours.split_at(OURS.len());
    store(&mut results, collected, PAPERS.iter().chain(usual));
    let mut columns = results.fill(&collected.arms);
    for column in &PAPERS {
        columns.store_some(&format!("paper_{}", column.key), |arm| arm.published(column));
    }
    store(&mut results, collected, optional.iter().chain(unstored));

    let further = Table::new("further", "Further measures of the searches", "");
    let mut further = show(further, collected, &Vec::from_iter(&ours), choice.spread);
    store(&mut further, collected, ours.iter());
    Ok([results, further])
}

fn store<'a>(table: &mut Table, collected: &Collected<'_>, all: impl Iterator<Item = &'a Measure>) {
    let mut columns = table.fill(&collected.arms);
    for column in all {
        columns.store_some(column.key, |arm| mean(&arm.values(column)));
    }
}

/// Adds what people read, with a note on just these columns.
fn show(mut table: Table, collected: &Collected<'_>, shown: &[&Measure], spread: bool) -> Table {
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
        columns.show(&column.heading(collected.searches), |arm| render_cell(column, arm, spread));
    }

    let is_published = |it: &&Measure| collected.arms.iter().any(|arm| arm.published(it).is_some());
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

fn explain(measure: &Measure, collected: &Collected<'_>) -> Option<String> {
    let title = measure.title;
    Some(match measure.meaning {
        Meaning::Unsaid => return None,
        Meaning::Words(words) => format!("{title}: {words}."),
        Meaning::AtLimit(words, limit, theirs) => {
            let has_paper = collected.arms.iter().any(|arm| arm.published(measure).is_some());
            let theirs = if has_paper { format!(" (the paper: {theirs})") } else { String::new() };
            format!("{title}: {words} {}{theirs}.", format_duration(limit(collected)?))
        }
        Meaning::OfRelease(_) => {
            "Other releases run the result set at the limit of the search.".into()
        }
    })
}

fn render_cell(measure: &Measure, arm: &ArmRuns<'_>, spread: bool) -> String {
    let values = arm.values(measure);
    let text = |value| measure.text(value);
    let ours = if spread { with_spread(&values, text) } else { or_none(mean(&values), text) };
    let Some(theirs) = arm.published(measure).map(text) else { return ours };

    // The paper prints no zeros that say nothing.
    format!("{ours} ({})", trim_zeros(&theirs))
}
