//! The finished searches of an experiment, by arm.

use std::collections::BTreeMap;
use std::path::PathBuf;

use super::filling::Filling;
use super::layout::Table;
use super::measure::{MEASURES, Measure, TRIAGE_MEASURES, of_census};
use crate::experiments::{Arm, ExperimentError, ExperimentFolder, Plan, RunMeasures, Searches};
use crate::fuzzing::record::count_build_lines;

/// The finished runs of one arm.
#[derive(Clone, Debug)]
pub(crate) struct ArmRuns<'a> {
    pub(crate) arm: &'a Arm,
    /// Its runs: the repeat, the run directory, the numbers.
    pub(crate) runs: Vec<(u32, PathBuf, RunMeasures)>,
}

impl ArmRuns<'_> {
    /// The values of a measure, one for each run that measured it.
    pub(crate) fn values(&self, measure: &Measure) -> Vec<f64> {
        self.runs.iter().filter_map(|(_, _, run)| (measure.of)(run)).collect()
    }

    /// What the paper found.
    pub(super) fn published(&self, measure: &Measure) -> Option<f64> {
        (measure.paper)(&self.arm.paper?)
    }
}

/// The finished runs of an experiment.
#[derive(Clone, Debug)]
pub(crate) struct Collected<'a> {
    /// What they are runs of.
    pub(crate) plan: &'a Plan,
    /// What they have in common.
    pub(crate) searches: &'a Searches,
    /// All arms, in the order of the plan, also those without a finished run.
    pub(crate) arms: Vec<ArmRuns<'a>>,
}

impl<'a> Collected<'a> {
    pub(crate) fn read(
        folder: &'a ExperimentFolder,
        searches: &'a Searches,
    ) -> Result<Self, ExperimentError> {
        let plan = &folder.plan;
        let mut arms: Vec<ArmRuns<'_>> =
            plan.arms.iter().map(|arm| ArmRuns { arm, runs: Vec::new() }).collect();
        let mut builds = BTreeMap::new();
        for task in folder.finished_tasks()? {
            let root = folder.run_of(&task);
            // Arms may name solvers of their own. Those that name the same must have one build.
            let solver = (&task.arm.settings.target, &task.arm.settings.instrumented);
            if let Some(lines) = count_build_lines(&root)
                && *builds.entry(solver).or_insert(lines) != lines
            {
                return Err(ExperimentError::Mixed { path: root });
            }

            let measures = RunMeasures::read(&root)?;
            if let Some(own) = arms.iter_mut().find(|each| each.arm.name == task.arm.name) {
                own.runs.push((task.repeat, root, measures));
            }
        }
        Ok(Collected { plan, searches, arms })
    }

    /// The arm that the others are compared with.
    pub(crate) fn baseline(&self) -> &ArmRuns<'a> {
        // A plan's baseline is one of its arms; a plan that a user has edited falls back to the
        // first.
        self.arms.iter().find(|arm| arm.arm.name == self.searches.baseline).unwrap_or(&self.arms[0])
    }

    /// Gives a table one row for each arm, which begins with the arm's name and number of runs.
    pub(super) fn fill<'t>(&self, table: &'t mut Table) -> Filling<'t, &ArmRuns<'a>> {
        let mut columns = table.fill(&self.arms);
        columns.show("Method", |it| it.arm.label()).store("arm", |it| &it.arm.name);
        columns.add("Runs", "runs", |it| it.runs.len());
        columns
    }

    /// How many runs are finished, of how many.
    pub(crate) fn finished(&self) -> String {
        let finished: usize = self.arms.iter().map(|arm| arm.runs.len()).sum();
        format!("{finished} of {} runs are finished", self.plan.tasks().count())
    }
}

/// A table of all runs, one row each, for those who compute on.
pub(super) fn runs_table(collected: &Collected<'_>) -> Table {
    let triage: &[Measure] = if collected.searches.triages() { &TRIAGE_MEASURES } else { &[] };
    let arms = collected.arms.iter();
    let runs =
        arms.flat_map(|arm| arm.runs.iter().map(move |(repeat, _, run)| (arm, *repeat, run)));

    let mut table = Table::of_runs();
    let mut columns = table.fill(runs);
    columns
        .store("arm", |(arm, ..)| &arm.arm.name)
        .store("repeat", |(_, repeat, _)| repeat)
        .store("seed", |(_, repeat, _)| collected.plan.seed_of(repeat));
    for measure in &MEASURES {
        columns.store_some(measure.key, |(.., run)| (measure.of)(run));
    }
    columns
        .store("convergence_generation", |(.., run)| run.convergence_generation)
        .store("core_seconds", |(.., run)| run.core_seconds)
        .store("solved_in_a_second", |(.., run)| run.solved_in_a_second)
        .store("solved", |(.., run)| run.solved);
    for measure in triage.iter().copied().chain(of_census(collected.searches)) {
        columns.store_some(measure.key, |(.., run)| (measure.of)(run));
    }
    table
}
