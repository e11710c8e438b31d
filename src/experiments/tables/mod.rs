//! The papers' tables, ours beside theirs, as Markdown, LaTeX and CSV.

mod answers;
mod census;
mod collect;
mod column;
mod comparison;
mod coverage;
mod covering;
mod deltas;
mod discovery;
mod filling;
mod fronts;
mod hunted;
mod iterations;
pub(crate) mod latex;
mod layout;
mod measure;
mod rediscovered;
mod relative;
mod results;
mod sizes;
mod solved;
mod thirds;

use std::collections::BTreeSet;
use std::path::{Path, PathBuf};

pub(crate) use collect::Collected;
pub(super) use layout::rounded;
pub(crate) use layout::{Format, Table};
pub(crate) use results::Choice;

use super::ExperimentError;
use super::compute::Compute;
use super::folder::{ExperimentFolder, names};
use super::{Arm, Hunts, Searches};
use answers::Answered;
use covering::Covering;
use hunted::Hunted;

/// The tables of an experiment, and the finished runs that they are made of.
#[derive(Clone, Debug)]
pub(crate) struct Tables<'a> {
    folder: &'a ExperimentFolder,
    /// The numbers of each run. It is written as CSV alone.
    runs: Table,
    /// The tables, in the order of the plan.
    pub all: Vec<Table>,
    pub(super) summary: Option<Summary>,
    /// The runs, if they are searches.
    collected: Option<Collected<'a>>,
}

/// A kind's own form of its result, for the output of `experiment run`.
#[derive(Clone, Debug)]
pub(super) struct Summary {
    pub(super) markdown: String,
    pub(super) json: String,
    /// A file of the experiment's folder that keeps it, and that file's text.
    pub(super) file: Option<(&'static str, String)>,
}

impl<'a> Tables<'a> {
    /// Reads the finished runs, and makes the tables of them.
    pub(crate) fn of(folder: &'a ExperimentFolder) -> Result<Self, ExperimentError> {
        folder.plan.kind.tables(folder)
    }

    pub(super) fn new(folder: &'a ExperimentFolder, all: Vec<Table>, mut runs: Table) -> Self {
        add_swept_settings(&mut runs, &folder.plan.arms);
        Tables { folder, runs, all, summary: None, collected: None }
    }

    /// Gives the table `results` the user's columns.
    pub(crate) fn choose(mut self, choice: &Choice) -> Result<Self, ExperimentError> {
        let place = self.all.iter().position(|table| table.name == results::NAME);
        match (place, &self.collected) {
            (Some(place), Some(collected)) => {
                let chosen = results::tables(collected, choice)?;
                self.all.splice(place..place + chosen.len(), chosen);
            }
            _ if *choice != Choice::default() => return Err(ExperimentError::NoResults),
            _ => {}
        }
        Ok(self)
    }

    pub(super) fn of_searches(
        folder: &'a ExperimentFolder,
        searches: &'a Searches,
    ) -> Result<Self, ExperimentError> {
        let (collected, wanted, mut all) =
            (Collected::read(folder, searches)?, &folder.plan.compute, Vec::new());
        for compute in wanted {
            match compute {
                Compute::Results => all.extend(results::tables(&collected, &Choice::default())?),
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
        let tables = Tables::new(folder, all, collect::runs_table(&collected));
        Ok(Tables { collected: Some(collected), ..tables })
    }

    pub(super) fn of_coverage(folder: &'a ExperimentFolder) -> Result<Self, ExperimentError> {
        let covering = Covering::read(folder)?;
        let all = if folder.plan.compute.contains(&Compute::Coverage) {
            coverage::tables(&covering)?.into()
        } else {
            Vec::new()
        };
        Ok(Tables::new(folder, all, covering.runs_table()))
    }

    pub(super) fn of_hunts(
        folder: &'a ExperimentFolder,
        hunts: &'a Hunts,
    ) -> Result<Self, ExperimentError> {
        let (wanted, mut all) = (&folder.plan.compute, Vec::new());
        if hunts.defects.is_empty() {
            let answered = Answered::read(folder, hunts)?;
            if wanted.contains(&Compute::Answers) {
                all.extend(answers::tables(&answered));
            }
            return Ok(Tables::new(folder, all, answered.runs_table()));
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
        Ok(Tables::new(folder, all, hunted.runs_table()))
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
    pub(crate) fn write(&self) -> Result<Vec<PathBuf>, ExperimentError> {
        let write = |name: &str, text: String| {
            self.folder.write(&Path::new(names::TABLES).join(name), text.as_bytes())
        };
        let mut written = vec![write("tables.md", Format::Markdown.document(&self.all))?];
        for table in &self.all {
            for format in [Format::Csv, Format::Latex] {
                written.push(write(
                    &format!("{}.{}", table.name, format.extension()),
                    format.of(table),
                )?);
            }
        }
        written.push(write("runs.csv", Format::Csv.of(&self.runs))?);
        if let Some(Summary { file: Some((name, text)), .. }) = &self.summary {
            written.push(self.folder.write(Path::new(name), text.as_bytes())?);
        }
        Ok(written)
    }
}

/// Adds a column for each to a table whose rows begin with their arm's name.
fn add_swept_settings(runs: &mut Table, arms: &[Arm]) {
    let keys: BTreeSet<&String> = arms.iter().flat_map(|arm| arm.swept.keys()).collect();
    for key in keys {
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
