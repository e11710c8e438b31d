//! Real regressions as a kind of experiment.

use std::path::Path;
use std::sync::Arc;

use super::{OUTCOMES, Reported};
use crate::experiments::estimate::Estimate;
use crate::experiments::kind::ExperimentKind;
use crate::experiments::plan_file::PlanFile;
use crate::experiments::scored;
use crate::experiments::tables::{Choice, Tables};
use crate::experiments::task::{Jobs, TaskRun};
use crate::experiments::{
    Adjustments, ExperimentError, ExperimentFolder, Phase, Plan, Task, TaskState,
};

impl ExperimentKind for Reported {
    fn name(&self) -> &'static str {
        "reported regressions"
    }

    fn store(&self, file: &mut PlanFile) {
        file.reported = Some(self.clone());
    }

    fn check_plan(&self, plan: &Plan) -> Result<(), ExperimentError> {
        match plan.arms.iter().find(|arm| self.reports_of(arm).next().is_none()) {
            Some(arm) => {
                Err(ExperimentError::Refused(format!("the arm {} has no report", arm.name)))
            }
            None => Ok(()),
        }
    }

    fn adjusted(&self, adjustments: &Adjustments) -> anyhow::Result<Arc<dyn ExperimentKind>> {
        adjustments.only(&[], self.name())?;
        Ok(Arc::new(self.clone()))
    }

    fn continues(&self, plan: &Plan, earlier: &Plan) -> Result<(), String> {
        if plan.at_same_scale::<Reported>(earlier)? != self || plan.seed != earlier.seed {
            return Err("the reports, budget, jobs, seed or program".to_owned());
        }
        plan.check_extends(earlier, |_, _| true)
    }

    fn state(&self, root: &Path, _: &Task<'_>) -> Result<TaskState, ExperimentError> {
        scored::state(root, &[(OUTCOMES, Phase::Finished), (scored::TIMES, Phase::Measuring)])
    }

    fn estimate(&self, _: &Plan, _: &Task<'_>, _: &TaskState) -> Result<Estimate, ExperimentError> {
        Ok(Estimate {
            search: Some(self.budget.as_secs_f64()),
            is_elapsed: true,
            ..Estimate::default()
        })
    }

    /// Fetches every release.
    fn prepare(&self, plan: &Plan, jobs: &dyn Jobs) -> anyhow::Result<()> {
        for report in plan.arms.iter().flat_map(|arm| self.reports_of(arm)) {
            for (version, _) in report.expected() {
                jobs.solver(&report.release(version).parse()?)?;
            }
        }
        Ok(())
    }

    fn run(&self, run: &TaskRun<'_>) -> anyhow::Result<()> {
        scored::finish(run, |root, phase| super::run::run(self, run, root, phase))
    }

    fn tables(&self, folder: &ExperimentFolder, _: &Choice) -> Result<Tables, ExperimentError> {
        super::tables::of(folder)
    }
}
