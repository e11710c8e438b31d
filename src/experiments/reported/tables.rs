//! The table of real regressions: a row for each report and run.

use super::OUTCOMES;
use super::run::Outcome;
use crate::experiments::tables::{Table, Tables};
use crate::experiments::{ExperimentError, ExperimentFolder};
use msf_support::storage::read_json;

pub(super) fn of(folder: &ExperimentFolder) -> Result<Tables, ExperimentError> {
    let plan = &folder.plan;
    let mut all = Vec::new();
    for task in plan.tasks() {
        let outcomes: Option<Vec<Outcome>> = read_json(&folder.run_of(&task).join(OUTCOMES))?;
        all.extend(outcomes.into_iter().flatten().map(|outcome| (task, outcome)));
    }
    if all.is_empty() {
        return Err(ExperimentError::NothingFinished { path: folder.root().to_owned() });
    }

    let by_reduced = all.iter().filter(|(_, it)| it.found.is_some()).count();
    let by_any = all.iter().filter(|(_, it)| it.found.is_some() || it.stored_match().is_some());
    let by_any = by_any.count();
    let note = format!(
        "Found: {by_any} of {}, and {by_reduced} by the reduced scripts alone. A defect counts if \
         one of its stored scripts has the report's features and is slow on the same releases.",
        all.len()
    );

    let mut table = Table::new("regressions", &plan.title, &note);
    table
        .fill(&all)
        .add("report", "report", |(_, it)| &it.link)
        .add("releases", "arm", |(task, _)| &task.arm.name)
        .add("seed", "seed", |(task, _)| plan.seed_of(task.repeat))
        .add("defects", "defects", |(_, it)| it.defects)
        .add("with its features", "with_features", |(_, it)| it.with_features)
        .show("result", |(_, it)| it.result())
        .store_some("defect", |(_, it)| it.found.as_ref().map(|(defect, _)| defect))
        .store_some("seconds", |(_, it)| it.found.as_ref().map(|(_, seconds)| seconds))
        .store_some("stored_with_features", |(_, it)| Some(it.stored.as_ref()?.with_features))
        .store_some("stored_script", |(_, it)| it.stored_match());
    Ok(Tables::new(vec![table.clone()], table))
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
}
