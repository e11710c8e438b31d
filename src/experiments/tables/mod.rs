//! The papers' tables, ours beside theirs, as Markdown, LaTeX and CSV.

mod answers;
mod collect;
mod comparison;
mod coverage;
mod covering;
mod deltas;
mod discovery;
mod filling;
mod fronts;
mod hunted;
mod iterations;
pub(crate) mod label;
pub(crate) mod latex;
mod layout;
mod measure;
mod rediscovered;
mod relative;
mod results;
mod sizes;
mod solved;
mod thirds;

use std::path::{Path, PathBuf};

pub(super) use layout::rounded;
pub(crate) use layout::{Format, Table, trim_zeros};
pub(crate) use results::Choice;

use super::ExperimentError;
use super::compute::Compute;
use super::folder::{ExperimentFolder, names};
use super::grid::swept_keys;
use super::{Arm, Hunts, Searches};
use answers::Answered;
use collect::Collected;
use covering::Covering;
use hunted::Hunted;

#[derive(Clone, Debug)]
pub(crate) struct Tables {
    /// The numbers of each run. It is written as CSV alone.
    runs: Table,
    /// The tables, in the order of the plan.
    pub all: Vec<Table>,
    pub(super) summary: Option<Summary>,
}

/// A kind's own form of its result, for the output of `experiment run`.
#[derive(Clone, Debug)]
pub(super) struct Summary {
    pub(super) markdown: String,
    pub(super) json: String,
    /// A file of the experiment's folder that keeps it, and that file's text.
    pub(super) file: Option<(&'static str, String)>,
}

impl Tables {
    /// Reads the finished runs, and makes the tables of them.
    pub(crate) fn of(folder: &ExperimentFolder) -> Result<Self, ExperimentError> {
        Self::chosen(folder, &Choice::default())
    }

    /// The same with the user's columns in the table `results`.
    pub(crate) fn chosen(
        folder: &ExperimentFolder,
        choice: &Choice,
    ) -> Result<Self, ExperimentError> {
        let mut tables = folder.plan.kind.tables(folder, choice)?;
        if *choice != Choice::default() && tables.all.iter().all(|it| it.name != results::NAME) {
            return Err(ExperimentError::NoResults);
        }

        add_swept_settings(&mut tables.runs, &folder.plan.arms);
        Ok(tables)
    }

    pub(super) fn new(all: Vec<Table>, runs: Table) -> Self {
        Tables { runs, all, summary: None }
    }

    pub(super) fn of_searches(
        folder: &ExperimentFolder,
        searches: &Searches,
        choice: &Choice,
    ) -> Result<Self, ExperimentError> {
        let collected = Collected::read(folder, searches)?;
        let wanted = &folder.plan.compute;
        let mut all = Vec::new();
        for compute in wanted {
            match compute {
                Compute::Results => all.extend(results::tables(&collected, choice)?),
                Compute::Thirds => all.push(thirds::table(&collected)?),
                Compute::Comparison => all.extend(comparison::tables(&collected)),
                Compute::Relative => all.push(relative::table(&collected)),
                Compute::Solved => all.push(solved::table(&collected)),
                Compute::Fronts => all.push(fronts::table(&collected)?),
                // The whole comparison begins with these tables.
                Compute::Distinct if wanted.contains(&Compute::Comparison) => {}
                Compute::Distinct => all.extend(comparison::distinct_table(&collected)),
                Compute::Discovery => all.extend(discovery::tables(&collected)?),
                _ => {}
            }
        }
        Ok(Tables::new(all, collect::runs_table(&collected)))
    }

    pub(super) fn of_coverage(folder: &ExperimentFolder) -> Result<Self, ExperimentError> {
        let covering = Covering::read(folder)?;
        let all = if folder.plan.compute.contains(&Compute::Coverage) {
            coverage::tables(&covering)?.into()
        } else {
            Vec::new()
        };
        Ok(Tables::new(all, covering.runs_table()))
    }

    pub(super) fn of_hunts(
        folder: &ExperimentFolder,
        hunts: &Hunts,
    ) -> Result<Self, ExperimentError> {
        let (wanted, mut all) = (&folder.plan.compute, Vec::new());
        if hunts.defects.is_empty() {
            let answered = Answered::read(folder, hunts)?;
            if wanted.contains(&Compute::Answers) {
                all.extend(answers::tables(&answered));
            }
            return Ok(Tables::new(all, answered.runs_table()));
        }
        let hunted = Hunted::read(folder, hunts)?;
        for compute in wanted {
            match compute {
                Compute::Iterations => all.extend(iterations::tables(&hunted)),
                Compute::Sizes => all.push(sizes::table(&hunted)),
                Compute::Deltas => all.push(deltas::table(&hunted)),
                Compute::Rediscovered => all.push(rediscovered::table(&hunted)),
                _ => {}
            }
        }
        Ok(Tables::new(all, hunted.runs_table()))
    }

    /// What `experiment run` prints: the summary, or else the first table.
    pub(crate) fn headline(&self, json: bool) -> serde_json::Result<String> {
        Ok(match (&self.summary, self.all.first()) {
            (Some(summary), _) if json => summary.json.clone() + "\n",
            (Some(summary), _) => summary.markdown.clone(),
            (None, Some(first)) if json => serde_json::to_string_pretty(&first.json())? + "\n",
            (None, first) => first.map_or_default(|first| Format::Markdown.of(first)),
        })
    }

    /// Writes them below the experiment's folder: `tables/tables.md`, a `.tex` and a `.csv` for
    /// each, and `runs.csv`, the numbers of each run. Returns what was written.
    pub(crate) fn write(&self, folder: &ExperimentFolder) -> Result<Vec<PathBuf>, ExperimentError> {
        let write = |name: &str, text: String| {
            folder.write(&Path::new(names::TABLES).join(name), text.as_bytes())
        };
        let mut written = vec![write("tables.md", Format::Markdown.document(&self.all))?];
        for table in &self.all {
            for format in [Format::Csv, Format::Latex] {
                let name = format!("{}.{}", table.name, format.extension());
                written.push(write(&name, format.of(table))?);
            }
        }
        written.push(write("runs.csv", Format::Csv.of(&self.runs))?);
        if let Some(Summary { file: Some((name, text)), .. }) = &self.summary {
            written.push(folder.write(Path::new(name), text.as_bytes())?);
        }
        Ok(written)
    }
}

/// Adds a column for each to a table whose rows begin with their arm's name.
fn add_swept_settings(runs: &mut Table, arms: &[Arm]) {
    for key in swept_keys(arms.iter().map(|arm| &arm.swept)) {
        let name = key.replace(['-', '.'], "_");
        // `generations` is both a setting and a measure.
        runs.columns.push(if runs.columns.contains(&name) { format!("set_{name}") } else { name });

        for record in &mut runs.records {
            let arm = arms.iter().find(|arm| arm.name == record[0]);
            record.push(arm.and_then(|arm| arm.swept.get(key)).cloned().unwrap_or_default());
        }
    }
}

#[cfg(test)]
mod tests;
