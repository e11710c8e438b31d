//! The table of real regressions: a row for each report and run.

use super::names;
use super::run::Outcome;
use crate::experiments::tables::{Format, Table, Tables};
use crate::experiments::{ExperimentError, ExperimentFolder};
use crate::support::storage::read_json;

pub(super) fn of(folder: &ExperimentFolder) -> Result<Tables<'_>, ExperimentError> {
    let (plan, mut rows, mut records, mut hits) = (&folder.plan, Vec::new(), Vec::new(), 0);
    for task in plan.tasks() {
        let outcomes: Option<Vec<Outcome>> =
            read_json(&folder.run_of(&task).join(names::OUTCOMES))?;
        for Outcome { link, defects, with_features, found } in outcomes.unwrap_or_default() {
            let result = match &found {
                Some((defect, seconds)) => format!("defect {defect} after {seconds:.0} s"),
                None if with_features == 0 => "missed: no defect has its features".to_owned(),
                None => "missed: slow on other releases".to_owned(),
            };
            hits += usize::from(found.is_some());
            let (defect, seconds) =
                found.map(|(defect, seconds)| (defect, seconds.to_string())).unwrap_or_default();
            let seed = plan.seed_of(task.repeat).to_string();
            let facts =
                [link, task.arm.name.clone(), seed, defects.to_string(), with_features.to_string()];
            rows.push([&facts[..], &[result]].concat());
            records.push([&facts[..], &[defect, seconds]].concat());
        }
    }
    if rows.is_empty() {
        return Err(ExperimentError::NothingFinished { path: folder.root().to_owned() });
    }
    let table = Table {
        name: "regressions".into(),
        title: plan.title.clone(),
        note: format!(
            "Found: {hits} of {}. A defect counts if it has the report's features and is slow on \
             the same releases.",
            rows.len()
        ),
        headings: ["report", "releases", "seed", "defects", "with its features", "result"]
            .map(Into::into)
            .into(),
        rows,
        columns: vec!["report", "arm", "seed", "defects", "with_features", "defect", "seconds"],
        records,
    };
    let runs = Format::Csv.of(&table);
    Ok(Tables::new(folder, vec![table], runs))
}
