//! Finding runs, and grouping them into arms.

use std::path::{Path, PathBuf};

use super::run::Run;
use crate::defects::reports::names::short_name;
use crate::defects::results::{PathKind, entries, name_of};
use crate::experiments::{ExperimentFolder, names as layout, shown_name};
use crate::report::error::ReportError;
use crate::report::figure::png::Letters;
use msf_support::storage::{RunDirectory, names, version};

/// The most characters of a label that leave room for the plot beside it.
const LONGEST_LABEL: usize = 40;

/// Runs that are repeats of each other: they differ in their seeds.
#[derive(Clone, Debug)]
pub(crate) struct Arm {
    /// Its name: the variant, or the experiment's name for it.
    pub name: String,
    /// Its runs, in the order of their names.
    pub runs: Vec<Run>,
}

/// An experiment with its plan.
#[derive(Clone, Debug)]
pub(crate) struct Experiment {
    /// The folder.
    pub folder: ExperimentFolder,
    /// The plan's file.
    pub path: PathBuf,
    /// Its text.
    pub text: String,
}

/// All that a report is about.
#[derive(Clone, Debug, Default)]
pub(crate) struct Study {
    /// The arms, at least one, in the order of the experiment's plan; without a plan, in that of
    /// their names; those of single runs in the order in which they were given.
    pub arms: Vec<Arm>,
    /// The experiments that have a plan.
    pub experiments: Vec<Experiment>,
    /// Run directories in which nothing was evaluated yet.
    pub not_begun: Vec<PathBuf>,
    /// Whether the runs follow each other: they lie in one folder, or know earlier ones.
    pub has_nights: bool,
}

impl Study {
    /// Reads the runs of all folders, each a run directory or an experiment.
    pub(crate) fn read(folders: &[PathBuf]) -> Result<Self, ReportError> {
        let mut study = Study::default();
        for folder in folders {
            version::check(folder)?;
            if RunDirectory::has_run(folder) {
                study.read_run(folder)?;
            } else if PathKind::of(folder) == PathKind::Experiment
                || folder.join(layout::RUNS).is_dir()
            {
                study.read_experiment(folder)?;
            } else {
                study.read_nights(folder)?;
            }
        }

        let knows_earlier = |it: &Run| it.root.join(names::EARLIER).is_file();
        study.has_nights |= study.experiments.is_empty()
            && study.runs().count() > 1
            && study.runs().any(knows_earlier);
        study.split_by_generator();
        Ok(study)
    }

    fn read_run(&mut self, folder: &Path) -> Result<(), ReportError> {
        let name = folder.file_name().unwrap_or(folder.as_os_str()).to_string_lossy().into_owned();
        let run = Run::read(folder, name)?;
        self.add(run.config.variant.name().to_owned(), run);
        Ok(())
    }

    fn read_nights(&mut self, folder: &Path) -> Result<(), ReportError> {
        let mut nights = folders(folder).unwrap_or_default();
        nights.retain(|it| RunDirectory::has_run(it));
        if nights.is_empty() {
            return Err(ReportError::NotResults { path: folder.to_owned() });
        }

        self.has_nights = true;
        nights.iter().try_for_each(|night| self.read_run(night))
    }

    /// Runs of one variant are no repeats of each other if their generators differ.
    fn split_by_generator(&mut self) {
        for arm in std::mem::take(&mut self.arms) {
            let mut planned = self.experiments.iter().flat_map(|it| &it.folder.plan.arms);
            if planned.any(|own| own.name == arm.name) {
                self.arms.push(arm);
                continue;
            }

            let shown = shown_name(&arm.name, arm.runs.first().map(|run| run.config.variant));
            let generators: Vec<&str> =
                arm.runs.iter().map(|run| run.config.generator.as_str()).collect();
            let Some(names) = names_by_generator(shown, &generators) else {
                self.arms.push(arm);
                continue;
            };
            for (name, run) in names.into_iter().zip(arm.runs) {
                self.add(name, run);
            }
        }
    }

    fn read_experiment(&mut self, folder: &Path) -> Result<(), ReportError> {
        let path = folder.join(layout::PLAN);
        let mut arms = folders(&folder.join(layout::RUNS))?;
        if path.is_file() {
            let text = std::fs::read_to_string(&path)
                .map_err(|source| ReportError::Read { path: path.clone(), source })?;
            let planned = ExperimentFolder::read(folder)?;
            if planned.plan.kind.baseline().is_none() {
                return Err(ReportError::NoPlots {
                    path: folder.to_owned(),
                    what: planned.plan.kind.name(),
                });
            }
            let place =
                |arm: &PathBuf| planned.plan.arms.iter().position(|own| own.name == name_of(arm));
            arms.sort_by_key(|arm| place(arm).unwrap_or(usize::MAX));
            self.experiments.push(Experiment { folder: planned, path, text });
        }
        let mut found = false;
        for arm in arms {
            for root in folders(&arm)? {
                if RunDirectory::has_run(&root) {
                    let name = name_of(&arm);
                    let label = format!("{name}/{}", name_of(&root));
                    self.add(name, Run::read(&root, label)?);
                    found = true;
                } else if PathKind::of(&root) == PathKind::Run || root.join(names::LOCK).is_file() {
                    self.not_begun.push(root);
                }
            }
        }
        if found { Ok(()) } else { Err(ReportError::NoRuns { path: folder.to_owned() }) }
    }

    fn add(&mut self, arm: String, run: Run) {
        match self.arms.iter_mut().find(|known| known.name == arm) {
            Some(known) => known.runs.push(run),
            None => self.arms.push(Arm { name: arm, runs: vec![run] }),
        }
    }

    /// All runs, arm by arm.
    pub(crate) fn runs(&self) -> impl Iterator<Item = &Run> {
        self.arms.iter().flat_map(|arm| &arm.runs)
    }

    /// What readers see for an arm: its label in the plan, or its name if a plot could not tell it
    /// apart by that.
    pub(crate) fn label<'a>(&'a self, arm: &'a Arm) -> &'a str {
        let wanted = |arm: &'a Arm| {
            let arms = self.experiments.iter().flat_map(|experiment| &experiment.folder.plan.arms);
            let mut labels = arms.filter(|own| own.name == arm.name).map(|own| own.label().trim());
            // Arms of one name are pooled, even if their experiments label them differently.
            let label = labels
                .next()
                .filter(|first| labels.all(|label| label == *first))
                .unwrap_or(&arm.name);
            shown_name(label, arm.runs.first().map(|run| run.config.variant))
        };
        let label = wanted(arm);
        let is_shared = self
            .arms
            .iter()
            .any(|other| other.name != arm.name && (other.name == label || wanted(other) == label));
        let is_legible = (1..=LONGEST_LABEL).contains(&label.chars().count())
            && Letters::built_in().is_ok_and(|font| font.can_draw(label));
        if is_legible && !is_shared { label } else { &arm.name }
    }

    /// Whether arms are compared.
    pub(crate) fn compares(&self) -> bool {
        self.arms.len() > 1
    }

    /// The names of the solvers, the target's and the reference's, if all runs have the same.
    pub(crate) fn solvers(&self) -> (&str, &str) {
        let one = |of: fn(&Run) -> &str, role: &'static str| {
            let mut names = self.runs().map(of);
            let first = names.next().unwrap_or(role);
            if names.all(|name| name == first) { first } else { role }
        };
        let has_several = self.runs().any(|run| !run.config.further_references.is_empty());
        let reference =
            if has_several { "references" } else { one(|run| &run.config.reference, "reference") };
        (one(|run| &run.config.target, "target"), reference)
    }

    /// The same as readers see them.
    pub(crate) fn short_solvers(&self) -> (&str, &str) {
        let (target, reference) = self.solvers();
        (self.short(target), self.short(reference))
    }

    /// A solver's name. A build has only as much of its path as tells it from the others.
    pub(crate) fn short<'a>(&self, solver: &'a str) -> &'a str {
        // `short_name` parses each name, and most runs have the same two.
        let mut all = self.distinct(|run| run.config.target.clone());
        all.extend(self.distinct(|run| run.config.reference.clone()));
        short_name(solver, &all.iter().map(String::as_str).collect::<Vec<_>>())
    }

    /// All different values that runs have, in ascending order.
    pub(crate) fn distinct<T: Ord>(&self, of: impl Fn(&Run) -> T) -> Vec<T> {
        let mut values: Vec<T> = self.runs().map(of).collect();
        values.sort();
        values.dedup();
        values
    }
}

/// An arm's name for each of these generators; `None` if they are all the same.
fn names_by_generator(arm: &str, generators: &[&str]) -> Option<Vec<String>> {
    let differ = generators.iter().any(|generator| *generator != generators[0]);
    differ.then(|| generators.iter().map(|generator| format!("{arm} ({generator})")).collect())
}

/// The folders in a folder, by name.
fn folders(folder: &Path) -> Result<Vec<PathBuf>, ReportError> {
    let paths =
        entries(folder).map_err(|source| ReportError::Read { path: folder.into(), source })?;
    Ok(paths.into_iter().filter(|path| path.is_dir()).collect())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_runs_of_one_generator_are_pooled() {
        assert_eq!(names_by_generator("corpus", &["all", "all"]), None);
        assert_eq!(
            names_by_generator("corpus", &["all", "qf-bv", "all"]).unwrap(),
            ["corpus (all)", "corpus (qf-bv)", "corpus (all)"]
        );
    }
}
