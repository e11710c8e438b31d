//! Finding runs, and grouping them into arms.

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};

use super::evaluations::MOST_SAMPLED;
use super::run::Run;
use super::settings::{Conditions, name_differences};
use crate::defects::reports::names::short_name;
use crate::defects::results::{PathKind, entries, name_of};
use crate::experiments::tables::label::without_math;
use crate::experiments::tables::{Choice, Table, Tables};
use crate::experiments::{ExperimentError, ExperimentFolder, names as layout, shown_name};
use crate::fuzzing::config::RunConfig;
use crate::report::error::ReportError;
use crate::report::figure::letters::can_draw;
use msf_support::order::Order;
use msf_support::storage::{RecordError, RunDirectory, names, version};

/// The most characters of a label that leave room for the plot below its legend.
const LONGEST_LABEL: usize = 80;

/// Runs that are repeats of each other: they differ in their seeds.
#[derive(Clone, Debug, Default)]
pub(crate) struct Arm {
    /// Its name: the variant, or the experiment's name for it.
    pub name: String,
    /// The name of the arm that it is a part of, if the settings of that one's runs differ.
    pub whole: Option<String>,
    /// Its runs, in the order of their names.
    pub runs: Vec<Run>,
    /// Its values of the settings that are swept.
    pub swept: BTreeMap<String, String>,
    /// What readers see.
    pub label: String,
}

impl Arm {
    fn name_whole(&self) -> &str {
        self.whole.as_ref().unwrap_or(&self.name)
    }

    /// The runs whose results compare: the finished ones, and only measured ones if there are any.
    pub(crate) fn finished_runs(&self) -> impl Iterator<Item = &Run> {
        let is_measured = |run: &Run| !run.result_set.is_empty();
        let has_measured = self.runs.iter().any(is_measured);
        self.runs.iter().filter(move |run| run.is_finished() && is_measured(run) == has_measured)
    }
}

/// An experiment with its plan.
#[derive(Clone, Debug)]
pub(crate) struct Experiment {
    pub folder: ExperimentFolder,
    /// The plan's file.
    pub path: PathBuf,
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
    /// Reads the runs of all folders, each a run directory or an experiment. It keeps only the
    /// `chosen` arms, if there are any.
    pub(crate) fn read(folders: &[PathBuf], chosen: &[String]) -> Result<Self, ReportError> {
        let mut study = Study::read_runs(folders, MOST_SAMPLED)?;
        study.label_arms();
        study.choose_arms(chosen)?;
        study.note_sweeps();
        Ok(study)
    }

    /// The same runs in the same order, without their evaluations. The order numbers the causes of
    /// nights that began at the same time.
    pub(crate) fn read_defects(folder: &Path) -> Result<Self, ReportError> {
        Study::read_runs(&[folder.to_owned()], 0)
    }

    /// A run has a sample of at `most` so many evaluations, and so have all nights of a folder.
    fn read_runs(folders: &[PathBuf], most: usize) -> Result<Self, ReportError> {
        let mut study = Study::default();
        for folder in folders {
            version::check(folder)?;
            if RunDirectory::has_run(folder) {
                study.read_run(folder, most)?;
            } else if PathKind::of(folder) == PathKind::Experiment
                || folder.join(layout::RUNS).is_dir()
            {
                study.read_experiment(folder)?;
            } else {
                study.read_nights(folder, most)?;
            }
        }

        let knows_earlier = |it: &Run| it.root.join(names::EARLIER).is_file();
        study.has_nights |= study.experiments.is_empty()
            && study.runs().count() > 1
            && study.runs().any(knows_earlier);
        study.split_by_settings();
        Ok(study)
    }

    fn choose_arms(&mut self, chosen: &[String]) -> Result<(), ReportError> {
        let is_called = |arm: &Arm, name: &String| {
            let whole = arm.name_whole();
            let shown = shown_name(whole, Some(arm.runs[0].config.variant));
            [&arm.name, &arm.label, whole, shown].contains(&name.as_str())
        };
        let is_unknown = |name: &&String| !self.arms.iter().any(|arm| is_called(arm, name));
        if let Some(name) = chosen.iter().find(is_unknown) {
            let arms: Vec<&str> = self.arms.iter().map(|arm| arm.name.as_str()).collect();
            return Err(ReportError::NoArm { name: name.clone(), arms: arms.join(", ") });
        }
        if chosen.is_empty() {
            return Ok(());
        }

        self.arms.retain(|arm| chosen.iter().any(|name| is_called(arm, name)));
        for Experiment { folder, .. } in &mut self.experiments {
            folder.plan.arms.retain(|own| self.arms.iter().any(|arm| arm.name_whole() == own.name));
        }
        self.experiments.retain(|it| !it.folder.plan.arms.is_empty());
        Ok(())
    }

    /// Population sizes count as swept where nothing else differs, as in the paper's Fig. 6.
    fn note_sweeps(&mut self) {
        let has_populations = self.distinct(|run| run.config.population).len() > 1;
        let first = self.arms[0].runs[0].config.clone();

        for arm in &mut self.arms {
            let mut planned = self.experiments.iter().flat_map(|it| &it.folder.plan.arms);
            let own = planned.find(|own| own.name == arm.name);
            arm.swept = own.map_or_default(|it| it.swept.clone());

            let config = &arm.runs[0].config;
            let resized = RunConfig { population: first.population, ..config.clone() };
            if has_populations
                && name_differences(&[&first, &resized].map(Conditions::from))[0].is_empty()
            {
                arm.swept.insert("population".into(), config.population.to_string());
            }
        }
    }

    /// The tables of each experiment; none of one without a finished run.
    pub(crate) fn make_tables(&self, choice: &Choice) -> Result<Vec<Vec<Table>>, ExperimentError> {
        let make = |experiment: &Experiment| match Tables::chosen(&experiment.folder, choice) {
            Err(ExperimentError::NothingFinished { .. }) => Ok(Vec::new()),
            tables => Ok(tables?.all),
        };
        self.experiments.iter().map(make).collect()
    }

    fn read_run(&mut self, folder: &Path, most: usize) -> Result<(), ReportError> {
        let name = folder.file_name().unwrap_or(folder.as_os_str()).to_string_lossy().into_owned();
        let run = Run::read_sample(folder, name, most)?;
        self.add(run.config.variant.name().to_owned(), run);
        Ok(())
    }

    fn read_nights(&mut self, folder: &Path, most: usize) -> Result<(), ReportError> {
        let mut nights = folders(folder).unwrap_or_default();
        nights.retain(|it| RunDirectory::has_run(it));
        if nights.is_empty() {
            return Err(ReportError::NotResults { path: folder.to_owned() });
        }

        self.has_nights = true;
        nights.iter().try_for_each(|night| self.read_run(night, most.div_ceil(nights.len())))
    }

    /// Runs are no repeats of each other if their settings differ.
    fn split_by_settings(&mut self) {
        for arm in std::mem::take(&mut self.arms) {
            let conditions = arm.runs.iter().map(|run| Conditions {
                config: &run.config,
                jobs: run.environment.as_ref().map(|it| it.jobs),
                build_lines: run.build_lines,
            });
            let conditions: Vec<_> = conditions.collect();
            let shown = shown_name(&arm.name, Some(conditions[0].config.variant));

            for (differences, run) in name_differences(&conditions).into_iter().zip(arm.runs) {
                if differences.is_empty() {
                    self.add(arm.name.clone(), run);
                } else {
                    let part = self.add(format!("{shown} ({differences})"), run);
                    part.whole = Some(arm.name.clone());
                }
            }
        }
    }

    fn read_experiment(&mut self, folder: &Path) -> Result<(), ReportError> {
        let path = folder.join(layout::PLAN);
        let mut arms = folders(&folder.join(layout::RUNS))?;
        if path.is_file() {
            let text = std::fs::read_to_string(&path).map_err(RecordError::read(&path))?;
            let planned = ExperimentFolder::read(folder)?;
            if planned.plan.kind.baseline().is_none() {
                return Err(ReportError::NoPlots {
                    path: folder.to_owned(),
                    what: planned.plan.kind.name(),
                });
            }
            let place =
                |arm: &PathBuf| planned.plan.arms.iter().position(|own| own.name == name_of(arm));
            arms.order_by_key(|arm| place(arm).unwrap_or(usize::MAX));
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

    fn add(&mut self, name: String, run: Run) -> &mut Arm {
        let arm = match self.arms.iter().position(|known| known.name == name) {
            Some(position) => &mut self.arms[position],
            None => self.arms.push_mut(Arm { name, ..Arm::default() }),
        };

        arm.runs.push(run);
        arm
    }

    /// All runs, arm by arm.
    pub(crate) fn runs(&self) -> impl Iterator<Item = &Run> {
        self.arms.iter().flat_map(|arm| &arm.runs)
    }

    /// Readers see an arm's label in the plan, or its name if a plot could not tell it apart by
    /// that.
    fn label_arms(&mut self) {
        let wish = |arm: &Arm| {
            let planned = self.experiments.iter().flat_map(|it| &it.folder.plan.arms);
            let mut labels = planned.filter(|it| it.name == arm.name).map(|it| it.label().trim());
            // Arms of one name are pooled, even if their experiments label them differently.
            let label = labels.next().filter(|first| labels.all(|label| label == *first));
            without_math(shown_name(label.unwrap_or(&arm.name), Some(arm.runs[0].config.variant)))
        };
        let wishes: Vec<(String, String)> =
            self.arms.iter().map(|arm| (arm.name.clone(), wish(arm))).collect();

        for (arm, (_, label)) in self.arms.iter_mut().zip(&wishes) {
            let mut others = wishes.iter().filter(|(name, _)| *name != arm.name);
            let is_shared = others.any(|(name, wish)| name == label || wish == label);
            let is_legible =
                (1..=LONGEST_LABEL).contains(&label.chars().count()) && can_draw(label);
            arm.label = if is_legible && !is_shared { label.clone() } else { arm.name.clone() };
        }
    }

    pub(crate) fn compares(&self) -> bool {
        self.arms.len() > 1
    }

    /// The target's and the reference's names as readers see them, if all runs have the same.
    pub(crate) fn short_solvers(&self) -> (&str, &str) {
        let one = |of: fn(&Run) -> &str, role: &'static str| {
            let mut names = self.runs().map(of);
            let first = names.next().unwrap_or(role);
            if names.all(|name| name == first) { first } else { role }
        };
        let has_several = self.runs().any(|run| !run.config.further_references.is_empty());
        let reference =
            if has_several { "references" } else { one(|run| &run.config.reference, "reference") };
        (self.short(one(|run| &run.config.target, "target")), self.short(reference))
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

/// The folders in a folder, by name.
fn folders(folder: &Path) -> Result<Vec<PathBuf>, ReportError> {
    let paths = entries(folder).map_err(RecordError::read(folder))?;
    Ok(paths.into_iter().filter(|path| path.is_dir()).collect())
}
