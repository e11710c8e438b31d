//! Planted causes as a kind of experiment.

use std::path::{Path, PathBuf};
use std::sync::Arc;

use super::binary::Binary;
use super::{Begun, Planted, names};
use crate::experiments::estimate::Estimate;
use crate::experiments::kind::ExperimentKind;
use crate::experiments::plan_file::PlanFile;
use crate::experiments::scored;
use crate::experiments::tables::{Choice, Tables};
use crate::experiments::task::{Jobs, TaskRun};
use crate::experiments::{
    Adjustments, Arm, ExperimentError, ExperimentFolder, Phase, Plan, Task, TaskState,
};
use msf_support::storage::read_json;

impl ExperimentKind for Planted {
    fn name(&self) -> &'static str {
        "planted causes"
    }

    fn store(&self, file: &mut PlanFile) {
        file.planted = Some(self.clone());
    }

    fn check_plan(&self, plan: &Plan) -> Result<(), ExperimentError> {
        if self.searches.is_empty() && (plan.repeats > 1 || self.reference.is_some()) {
            let reason = "repeats and a reference need a scale with searches";
            return Err(ExperimentError::Refused(reason.into()));
        }
        Ok(())
    }

    fn adjusted(&self, adjustments: &Adjustments) -> anyhow::Result<Arc<dyn ExperimentKind>> {
        adjustments.only(&["--target"], self.name())?;
        let solver = adjustments.target.as_ref().unwrap_or(&self.solver).clone();
        Ok(Arc::new(Planted { solver, ..self.clone() }))
    }

    /// Any sets of plants may be named, also those that the scale leaves out. Only they are run.
    fn chosen_arms(&self, _: &Plan, named: &[String], _: &[String]) -> anyhow::Result<Vec<Arm>> {
        Ok(self.arms(named)?)
    }

    /// Scales with other arms, searches and repeats may share a folder. `check_folder` compares the
    /// rest.
    fn continues(&self, _: &Plan, earlier: &Plan) -> Result<(), String> {
        earlier.kind_as::<Planted>().map(drop)
    }

    fn check_folder(&self, plan: &Plan, root: &Path) -> Result<(), ExperimentError> {
        if read_json::<Begun>(&root.join(names::BEGUN))?
            .is_some_and(|begun| begun != self.begun(plan.seed))
        {
            let what = "the solver, reference, budget, seed or program".into();
            return Err(ExperimentError::Differs { path: root.to_owned(), what });
        }
        Ok(())
    }

    fn run_folder(&self, task: &Task<'_>) -> PathBuf {
        let name = &task.arm.name;
        if self.searches.is_empty() {
            name.into()
        } else {
            format!("{name}-{:03}", task.repeat).into()
        }
    }

    fn state(&self, root: &Path, _: &Task<'_>) -> Result<TaskState, ExperimentError> {
        let marks = [
            (names::FOUND, Phase::Finished),
            (names::LABELS, Phase::Finished),
            (names::ENDED, Phase::Measuring),
        ];
        scored::state(root, &marks)
    }

    fn estimate(&self, _: &Plan, _: &Task<'_>, _: &TaskState) -> Result<Estimate, ExperimentError> {
        Ok(Estimate {
            search: Some(self.budget.as_secs_f64()),
            is_elapsed: true,
            ..Estimate::default()
        })
    }

    /// Fetches the solver, and looks for every function to plant.
    fn prepare(&self, plan: &Plan, jobs: &dyn Jobs) -> anyhow::Result<()> {
        let original = jobs.solver(&self.solver.parse()?)?;
        let sets = plan.arms.iter().map(|arm| self.set_of(arm)).collect::<Result<Vec<_>, _>>()?;
        let mut plants = self.plants.clone();
        plants.retain(|plant| sets.iter().any(|set| set.plants.contains(plant)));
        if !plants.is_empty() {
            Binary::read(&original.executable, &plants)?;
        }
        Ok(())
    }

    fn run(&self, run: &TaskRun<'_>) -> anyhow::Result<()> {
        scored::finish(run, |root, phase| super::run::run(self, run, root, phase))
    }

    fn tables(&self, folder: &ExperimentFolder, _: &Choice) -> Result<Tables, ExperimentError> {
        super::tables::of(self, folder)
    }
}
