//! What differs between the kinds of experiment. Folders, engines, status and output know only this
//! trait.

use std::any::Any;
use std::fmt::Debug;
use std::panic::RefUnwindSafe;
use std::path::{Path, PathBuf};
use std::sync::Arc;

use super::estimate::Estimate;
use super::plan_file::PlanFile;
use super::tables::{Choice, Tables};
use super::task::{Jobs, TaskRun};
use super::{
    Adjustments, Arm, Defect, ExperimentError, ExperimentFolder, Plan, Task, TaskState, folder,
    names,
};

/// One kind of experiment, with the settings that all its runs share. [`PlanFile::kind`] chooses
/// the implementation.
///
/// A method with a `plan` gets the plan that `self` is the kind of.
pub(crate) trait ExperimentKind: Any + Debug + Send + Sync + RefUnwindSafe {
    /// What its runs are, in messages.
    fn name(&self) -> &'static str;

    /// Writes its keys into the plan's file.
    fn store(&self, file: &mut PlanFile);

    /// The arm that the others are compared with. Only a kind with one has plots.
    fn baseline(&self) -> Option<&str> {
        None
    }

    /// Each arm has runs for each of these, if there are any.
    fn defects(&self) -> &[Defect] {
        &[]
    }

    /// Checks that every arm can be run.
    fn check_plan(&self, plan: &Plan) -> Result<(), ExperimentError>;

    /// The settings with the user's options. An option that does not apply is an error.
    fn adjusted(&self, adjustments: &Adjustments) -> anyhow::Result<Arc<dyn ExperimentKind>>;

    /// The arms to run, if the user has `named` some and the folder holds the `begun` ones.
    fn chosen_arms(
        &self,
        plan: &Plan,
        named: &[String],
        begun: &[String],
    ) -> anyhow::Result<Vec<Arm>> {
        // A folder never loses an arm.
        plan.arms_named(&[named, begun].concat())
    }

    /// Whether the runs of `earlier` are runs of `plan`. `Err` names what has changed.
    fn continues(&self, plan: &Plan, earlier: &Plan) -> Result<(), String>;

    /// Checks that the files in `root`, other than its plan, allow the experiment there.
    fn check_folder(&self, _plan: &Plan, root: &Path) -> Result<(), ExperimentError> {
        folder::check_unoccupied(root)
    }

    /// The folder of a run, relative to the experiment's. The process that makes the run holds its
    /// lock.
    fn run_folder(&self, task: &Task<'_>) -> PathBuf {
        Path::new(names::RUNS).join(task.to_string())
    }

    /// How far the run in `root` is.
    fn state(&self, root: &Path, task: &Task<'_>) -> Result<TaskState, ExperimentError>;

    fn estimate(
        &self,
        plan: &Plan,
        task: &Task<'_>,
        state: &TaskState,
    ) -> Result<Estimate, ExperimentError>;

    /// Finds out once, before runs start on this machine, what would make each of them fail.
    fn prepare(&self, _plan: &Plan, _jobs: &dyn Jobs) -> anyhow::Result<()> {
        Ok(())
    }

    /// Takes a run from where it is to its end, or to an interrupt.
    fn run(&self, run: &TaskRun<'_>) -> anyhow::Result<()>;

    /// The tables of the finished runs.
    fn tables(&self, folder: &ExperimentFolder, choice: &Choice)
    -> Result<Tables, ExperimentError>;
}
