//! Hunts as a kind of experiment.

use std::path::Path;
use std::sync::Arc;

use super::Hunts;
use crate::defects::hunt::kept::MOST_LIMITS;
use crate::experiments::compute::HUNTS;
use crate::experiments::defect::Defect;
use crate::experiments::estimate::Estimate;
use crate::experiments::hunt_settings::HuntSettings;
use crate::experiments::kind::ExperimentKind;
use crate::experiments::plan_file::PlanFile;
use crate::experiments::tables::{Choice, Tables};
use crate::experiments::task::TaskRun;
use crate::experiments::{
    Adjustments, ExperimentError, ExperimentFolder, HuntRun, Plan, Task, TaskState,
};

impl ExperimentKind for Hunts {
    fn name(&self) -> &'static str {
        HUNTS
    }

    fn store(&self, file: &mut PlanFile) {
        file.hunt = Some(self.settings.clone());
        file.defect.clone_from(&self.defects);
    }

    fn defects(&self) -> &[Defect] {
        &self.defects
    }

    fn check_plan(&self, plan: &Plan) -> Result<(), ExperimentError> {
        self.check(&plan.arms)
    }

    fn adjusted(&self, adjustments: &Adjustments) -> anyhow::Result<Arc<dyn ExperimentKind>> {
        adjustments.only(&["--limit"], HUNTS)?;
        let given = HuntSettings { limit: adjustments.limit, ..HuntSettings::default() };
        Ok(Arc::new(Hunts {
            settings: given.or(self.settings.clone()),
            defects: self.defects.clone(),
        }))
    }

    /// Further defects may come.
    fn continues(&self, plan: &Plan, earlier: &Plan) -> Result<(), String> {
        let before: &Hunts = plan.at_same_scale(earlier)?;
        if plan.seed != earlier.seed {
            return Err("the seed".into());
        }
        if let Some(defect) = before.defects.iter().find(|defect| !self.defects.contains(defect)) {
            return Err(format!("the defect {}", defect.name));
        }
        plan.check_extends(earlier, |now, then| self.settings_of(now) == before.settings_of(then))
    }

    fn state(&self, root: &Path, task: &Task<'_>) -> Result<TaskState, ExperimentError> {
        Ok(HuntRun::new(root).state(self.config_of(task.arm)?.reducer.is_some(), task.defect)?)
    }

    fn estimate(
        &self,
        _: &Plan,
        task: &Task<'_>,
        _: &TaskState,
    ) -> Result<Estimate, ExperimentError> {
        let config = self.config_of(task.arm)?;
        let limit = config.limit.as_secs_f64();
        // Guesses: most scripts are decided in a tenth of the limit, and a reducer after the hunt
        // takes all that it may.
        let measurement = config.reducer.map_or(0.0, |_| MOST_LIMITS * limit);
        Ok(Estimate {
            search: Some(config.scripts as f64 * limit / 10.0),
            measurement,
            ..Estimate::default()
        })
    }

    fn run(&self, run: &TaskRun<'_>) -> anyhow::Result<()> {
        super::run::run(self, run)
    }

    fn tables(&self, folder: &ExperimentFolder, _: &Choice) -> Result<Tables, ExperimentError> {
        Tables::of_hunts(folder, self)
    }
}
