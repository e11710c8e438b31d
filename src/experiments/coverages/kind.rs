//! Measurements of coverage as a kind of experiment.

use std::path::Path;
use std::sync::Arc;

use super::{CoverageSettings, Coverages};
use crate::defects::hunt::choices::StrategyName;
use crate::experiments::compute::COVERAGE;
use crate::experiments::estimate::Estimate;
use crate::experiments::kind::ExperimentKind;
use crate::experiments::plan_file::PlanFile;
use crate::experiments::tables::{Choice, Tables};
use crate::experiments::task::TaskRun;
use crate::experiments::{
    Adjustments, CoverageRun, ExperimentError, ExperimentFolder, Plan, Task, TaskState,
};
use crate::fuzzing::config::absolute;

/// Seeds of TypeFuzz's coverage experiment.
const PAPER_SAMPLE: usize = 100;

impl ExperimentKind for Coverages {
    fn name(&self) -> &'static str {
        COVERAGE
    }

    fn store(&self, file: &mut PlanFile) {
        file.coverage = Some(self.settings.clone());
    }

    fn check_plan(&self, plan: &Plan) -> Result<(), ExperimentError> {
        self.check(&plan.arms)
    }

    fn adjusted(&self, adjustments: &Adjustments) -> anyhow::Result<Arc<dyn ExperimentKind>> {
        adjustments.only(&["--instrumented", "--seeds", "--limit"], COVERAGE)?;
        let solver = adjustments.instrumented.as_deref().map(str::parse).transpose()?;
        let seeds = adjustments
            .seeds
            .as_ref()
            .map(|seeds| seeds.iter().map(|seed| absolute(seed)).collect());
        let given = CoverageSettings {
            solver,
            limit: adjustments.limit,
            seeds,
            ..CoverageSettings::default()
        };
        Ok(Arc::new(Coverages { settings: given.or(self.settings.clone()) }))
    }

    fn continues(&self, plan: &Plan, earlier: &Plan) -> Result<(), String> {
        let before: &Coverages = plan.at_same_scale(earlier)?;
        if plan.seed != earlier.seed {
            return Err("the seed".into());
        }
        if self != before {
            return Err("the [coverage] settings".into());
        }
        plan.check_extends(earlier, |now, then| {
            (now.strategy, now.part, &now.union) == (then.strategy, then.part, &then.union)
        })
    }

    fn state(&self, root: &Path, _: &Task<'_>) -> Result<TaskState, ExperimentError> {
        Ok(CoverageRun::new(root).state()?)
    }

    fn estimate(
        &self,
        _: &Plan,
        task: &Task<'_>,
        state: &TaskState,
    ) -> Result<Estimate, ExperimentError> {
        let config = self.config()?;
        // Only a run that has begun knows how many seeds there are. The paper's sample is the guess
        // until then.
        let seeds = if state.measured.1 > 0 {
            state.measured.1
        } else {
            config.sample.unwrap_or(PAPER_SAMPLE)
        };
        let mutants = task.arm.strategy.and_then(StrategyName::way).map_or(1, |_| config.mutants);
        // A guess: most scripts are decided early, so the mean solver run takes a tenth of the
        // limit.
        let measurement = seeds as f64 * f64::from(mutants) * config.limit.as_secs_f64() / 10.0;
        Ok(Estimate { search: Some(0.0), measurement, ..Estimate::default() })
    }

    fn run(&self, run: &TaskRun<'_>) -> anyhow::Result<()> {
        super::run::run(self, run)
    }

    fn tables(&self, folder: &ExperimentFolder, _: &Choice) -> Result<Tables, ExperimentError> {
        Tables::of_coverage(folder)
    }
}
