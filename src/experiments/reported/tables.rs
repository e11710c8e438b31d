//! The table of real regressions: a row for each report and run.

use super::names;
use super::run::Outcome;
use crate::experiments::tables::{Format, Table, Tables};
use crate::experiments::{ExperimentError, ExperimentFolder};
use crate::support::storage::read_json;

const COLUMNS: [&str; 9] = [
    "report",
    "arm",
    "seed",
    "defects",
    "with_features",
    "defect",
    "seconds",
    "stored_with_features",
    "stored_script",
];

pub(super) fn of(folder: &ExperimentFolder) -> Result<Tables<'_>, ExperimentError> {
    let plan = &folder.plan;
    let mut rows = Vec::new();
    let mut records = Vec::new();
    let mut all = Vec::new();
    for task in plan.tasks() {
        let outcomes: Option<Vec<Outcome>> =
            read_json(&folder.run_of(&task).join(names::OUTCOMES))?;
        for outcome in outcomes.unwrap_or_default() {
            let facts = vec![
                outcome.link.clone(),
                task.arm.name.clone(),
                plan.seed_of(task.repeat).to_string(),
                outcome.defects.to_string(),
                outcome.with_features.to_string(),
            ];
            rows.push([facts.clone(), vec![outcome.result()]].concat());
            records.push([facts, outcome.further_columns()].concat());
            all.push(outcome);
        }
    }
    if all.is_empty() {
        return Err(ExperimentError::NothingFinished { path: folder.root().to_owned() });
    }

    let by_reduced = all.iter().filter(|it| it.found.is_some()).count();
    let by_any = all.iter().filter(|it| it.found.is_some() || it.stored_match().is_some()).count();
    let table = Table {
        name: "regressions".into(),
        title: plan.title.clone(),
        note: format!(
            "Found: {by_any} of {}, and {by_reduced} by the reduced scripts alone. A defect counts \
             if one of its stored scripts has the report's features and is slow on the same \
             releases.",
            all.len()
        ),
        headings: ["report", "releases", "seed", "defects", "with its features", "result"]
            .map(Into::into)
            .into(),
        rows,
        columns: COLUMNS.into(),
        records,
    };
    let runs = Format::Csv.of(&table);
    Ok(Tables::new(folder, vec![table], runs))
}

impl Outcome {
    fn stored_match(&self) -> Option<String> {
        Some(self.stored.as_ref()?.found.as_ref()?.display().to_string())
    }

    fn result(&self) -> String {
        let with_features = self.stored.as_ref().map_or(self.with_features, |it| it.with_features);
        match (&self.found, self.stored_match()) {
            (Some((defect, seconds)), _) => format!("defect {defect} after {seconds:.0} s"),
            (None, Some(script)) => format!("the stored script {script}"),
            (None, None) if with_features == 0 => "missed: no defect has its features".to_owned(),
            (None, None) => "missed: slow on other releases".to_owned(),
        }
    }

    /// The columns from `defect` on.
    fn further_columns(&self) -> Vec<String> {
        let columns = [
            self.found.as_ref().map(|(defect, _)| defect.clone()),
            self.found.as_ref().map(|(_, seconds)| seconds.to_string()),
            self.stored.as_ref().map(|it| it.with_features.to_string()),
            self.stored_match(),
        ];
        columns.map(Option::unwrap_or_default).into()
    }
}
