//! Reads the finished runs of an experiment of planted causes, and makes its tables and its
//! summary.

use serde::Serialize;

use super::comparison::{self, Trials};
use super::score::{self, Labelled, Score};
use super::{Planted, names};
use crate::experiments::tables::{Summary, Table, Tables};
use crate::experiments::{ExperimentError, ExperimentFolder};
use msf_support::markdown::code;
use msf_support::storage::read_json;

pub(super) fn of(planted: &Planted, folder: &ExperimentFolder) -> Result<Tables, ExperimentError> {
    let mut tables = if planted.searches.is_empty() {
        scores(planted, folder)?
    } else {
        searches(planted, folder)?
    };
    // A plan that was inferred from an old folder does not know enough to replace that folder's
    // summary.
    if let Some(summary) = tables
        .summary
        .as_mut()
        .filter(|_| !folder.root().join(crate::experiments::names::PLAN).is_file())
    {
        summary.file = None;
    }
    Ok(tables)
}

/// Of all finished arms, also those that only an earlier call has named.
fn scores(planted: &Planted, folder: &ExperimentFolder) -> Result<Tables, ExperimentError> {
    let mut arms: Vec<String> = planted.sets().into_iter().map(|set| set.name).collect();
    for arm in &folder.plan.arms {
        if !arms.contains(&arm.name) {
            arms.push(arm.name.clone());
        }
    }
    let mut scores = Vec::new();
    for arm in &arms {
        let labels: Option<Vec<Labelled>> =
            read_json(&folder.root().join(arm).join(names::LABELS))?;
        scores.extend(labels.map(|labels| Score::of(arm, &labels)));
    }
    if scores.is_empty() {
        return Err(ExperimentError::NothingFinished { path: folder.root().to_owned() });
    }
    let table = Table { title: folder.plan.title.clone(), ..score::table(&scores, str::to_owned) };
    // An arm has one run.
    let runs = table.clone();
    let mut tables = Tables::new(vec![table, score::causes(&scores)], runs);
    let markdown = summary(&score::table(&scores, code), score::RULE);
    let file = Some((names::SCORES, format!("### {}\n\n{markdown}", folder.plan.title)));
    tables.summary = Some(Summary { markdown, json: json(&scores), file });
    Ok(tables)
}

fn searches(planted: &Planted, folder: &ExperimentFolder) -> Result<Tables, ExperimentError> {
    let plan = &folder.plan;
    let mut all = Vec::new();
    let mut finished = Vec::new();
    for arm in &plan.arms {
        let (set, search) = planted.parts(arm);
        let search = search.unwrap_or_default();

        let mut runs = Vec::new();
        for task in plan.tasks().filter(|task| std::ptr::eq(task.arm, arm)) {
            if let Some(found) = read_json::<Vec<f64>>(&folder.run_of(&task).join(names::FOUND))? {
                finished.push((set, search, task.repeat, found.clone()));
                runs.push(found);
            }
        }
        all.push(Trials { arm: set.to_owned(), search: search.to_owned(), runs });
    }
    if finished.is_empty() {
        return Err(ExperimentError::NothingFinished { path: folder.root().to_owned() });
    }

    let mut runs = Table::of_runs();
    runs.fill(&finished)
        .store("arm", |(set, ..)| set)
        .store("search", |(_, search, ..)| search)
        .store("repeat", |(.., repeat, _)| repeat)
        .store("seed", |(.., repeat, _)| plan.seed_of(*repeat))
        .store("causes", |(.., found)| found.len())
        .store_some("first_seconds", |(.., found)| found.first());

    let budget = planted.budget.as_secs_f64();
    let mut tables = Tables::new(vec![comparison::table(&all, budget, str::to_owned)], runs);
    let markdown = summary(&comparison::table(&all, budget, code), comparison::RULE);
    tables.summary = Some(Summary {
        json: json(&all),
        file: Some((names::SEARCHES, markdown.clone())),
        markdown,
    });
    Ok(tables)
}

/// The table as Markdown without title or padding. `rule` aligns the columns.
pub(super) fn summary(table: &Table, rule: &str) -> String {
    let line = |cells: &Vec<String>| format!("| {} |\n", cells.join(" | "));
    format!("{}{rule}\n{}", line(&table.headings), table.rows.iter().map(line).collect::<String>())
}

/// Serialising cannot fail: all keys are strings.
fn json(value: &impl Serialize) -> String {
    serde_json::to_string_pretty(value).unwrap_or_default()
}
