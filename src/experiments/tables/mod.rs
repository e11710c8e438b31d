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
mod layout;
mod measure;
mod rediscovered;
mod relative;
mod results;
mod sizes;
mod solved;

use std::path::{Path, PathBuf};

pub(crate) use collect::Collected;
pub(super) use layout::rounded;
pub(crate) use layout::{Format, Table};

use super::ExperimentError;
use super::compute::Compute;
use super::folder::{ExperimentFolder, names};
use super::{Hunts, Searches};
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

    pub(super) fn new(folder: &'a ExperimentFolder, all: Vec<Table>, runs: Table) -> Self {
        Tables { folder, runs, all, summary: None }
    }

    pub(super) fn of_searches(
        folder: &'a ExperimentFolder,
        searches: &'a Searches,
    ) -> Result<Self, ExperimentError> {
        let (collected, wanted, mut all) =
            (Collected::read(folder, searches)?, &folder.plan.compute, Vec::new());
        for compute in wanted {
            match compute {
                Compute::Results => all.push(results::table(&collected)),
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
        Ok(Tables::new(folder, all, collect::runs_table(&collected)))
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
            (None, first) => first.map(|first| Format::Markdown.of(first)).unwrap_or_default(),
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

#[cfg(test)]
mod tests;
