//! The released tasks of an experiment and their progress, which refer to the released arms.

use std::path::PathBuf;
use std::time::Duration;

use super::spec::Arm;
use crate::compat::convert;
use crate::experiments::local::{Failure, Local};
use crate::experiments::{
    self as engine, Defect, ExperimentError, ExperimentFolder, Phase, Standing as EngineStanding,
    TaskState, slurm,
};
use crate::solvers::solver::process::Interrupt;

/// One run: an arm, of hunts a defect, and which repeat of it.
#[derive(Clone, Copy, Debug)]
pub struct Task<'a> {
    /// Its place among all tasks, from 0: repeat by repeat.
    pub index: usize,
    /// The arm.
    pub arm: &'a Arm,
    /// What a hunt hunts for.
    pub defect: Option<&'a Defect>,
    /// The repeat, from 1.
    pub repeat: u32,
}

impl Task<'_> {
    /// Lends `work` the same task as the engine takes it.
    fn current<T>(&self, work: impl FnOnce(&engine::Task<'_>) -> T) -> T {
        work(&engine::Task {
            index: self.index,
            arm: &self.arm.current(),
            defect: self.defect,
            repeat: self.repeat,
        })
    }
}

impl std::fmt::Display for Task<'_> {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        self.current(|task| task.fmt(f))
    }
}

#[cfg_attr(test, deprecated = "only for users of a release")]
impl ExperimentFolder {
    /// The run directory of a task.
    pub fn run(&self, task: &Task<'_>) -> PathBuf {
        task.current(|task| self.run_of(task))
    }

    /// How far a task is.
    ///
    /// # Errors
    /// [`ExperimentError::Record`] if its run directory cannot be read.
    pub fn state(&self, task: &Task<'_>) -> Result<TaskState, ExperimentError> {
        task.current(|task| self.state_of(task))
    }
}

/// Where one run stands.
#[derive(Clone, Debug)]
pub struct Standing<'a> {
    /// The run.
    pub task: Task<'a>,
    /// What is done of it.
    pub state: TaskState,
    /// The part that is done, 0 to 1.
    pub fraction: f64,
    /// CPU seconds of solvers that all of it was thought to take before it began.
    pub planned_seconds: f64,
}

/// Where all runs stand at one moment.
#[derive(Clone, Debug)]
pub struct Overview<'a> {
    /// Every run, in the order of the plan.
    pub tasks: Vec<Standing<'a>>,
    /// The part of the experiment that is done, 0 to 1: the mean over its tasks.
    pub fraction: f64,
}

impl<'a> Overview<'a> {
    /// Reads the state of every task.
    ///
    /// # Errors
    /// [`ExperimentError::Record`] if a run directory cannot be read.
    pub fn read(folder: &'a ExperimentFolder) -> Result<Self, ExperimentError> {
        Self::read_again(folder, None)
    }

    /// The same, but the tasks that were finished `earlier` are not read again.
    ///
    /// # Errors
    /// As [`Self::read`].
    pub fn read_again(
        folder: &'a ExperimentFolder,
        earlier: Option<&Self>,
    ) -> Result<Self, ExperimentError> {
        let earlier = earlier.map(|it| it.of_tasks(folder.plan.tasks()));
        Ok(Self::of(folder, &engine::Overview::read_again(folder, earlier.as_ref())?))
    }

    /// How many tasks are in this phase.
    pub fn count(&self, phase: Phase) -> usize {
        self.of_arm(&engine::Arm::named(String::new())).count(phase)
    }

    /// In how many run directories a process works.
    pub fn running(&self) -> usize {
        self.of_arm(&engine::Arm::named(String::new())).running()
    }

    /// The time until all is finished, if as many processes go on as work now; `None` if that
    /// cannot be told.
    pub fn left(&self) -> Option<Duration> {
        self.of_arm(&engine::Arm::named(String::new())).left()
    }

    /// Whether all tasks are finished.
    pub fn is_finished(&self) -> bool {
        self.count(Phase::Finished) == self.tasks.len()
    }

    fn of(folder: &'a ExperimentFolder, overview: &engine::Overview<'_>) -> Self {
        let standings = folder.plan().tasks().zip(overview.tasks.iter().cloned());
        let tasks = standings
            .map(|(task, it)| convert!(Standing, it, [state, fraction, planned_seconds], task));
        Overview { tasks: tasks.collect(), fraction: overview.fraction }
    }

    fn of_tasks<'t>(&self, tasks: impl Iterator<Item = engine::Task<'t>>) -> engine::Overview<'t> {
        let standings = tasks.zip(self.tasks.iter().cloned());
        let tasks = standings.map(|(task, it)| {
            convert!(EngineStanding, it, [state, fraction, planned_seconds], task)
        });
        engine::Overview { tasks: tasks.collect(), fraction: self.fraction }
    }

    /// The same as if all tasks were of one arm, for questions that do not depend on which the
    /// tasks are.
    fn of_arm<'t>(&self, arm: &'t engine::Arm) -> engine::Overview<'t> {
        self.of_tasks(std::iter::repeat(engine::Task { index: 0, arm, defect: None, repeat: 1 }))
    }
}

#[cfg_attr(test, deprecated = "only for users of a release")]
impl Local {
    /// Runs all tasks that are not finished. `watch` is told where the experiment stands, every few
    /// seconds.
    ///
    /// # Errors
    /// [`ExperimentError`] if a run directory cannot be read, or this program cannot be started.
    /// Tasks that fail are the result.
    pub fn run(
        &self,
        folder: &ExperimentFolder,
        interrupt: &Interrupt,
        watch: &mut dyn FnMut(&Overview<'_>),
    ) -> Result<Vec<Failure>, ExperimentError> {
        self.run_tasks(folder, interrupt, &mut |overview| watch(&Overview::of(folder, overview)))
    }
}

/// Waits until nothing of the experiment is in the queue. `watch` is told where the experiment
/// stands, every few seconds.
///
/// # Errors
/// [`ExperimentError::Slurm`] if Slurm does not answer for minutes; [`ExperimentError::Record`].
pub fn wait(
    folder: &ExperimentFolder,
    interrupt: &Interrupt,
    watch: &mut dyn FnMut(&Overview<'_>),
) -> Result<(), ExperimentError> {
    slurm::wait(folder, interrupt, &mut |overview| watch(&Overview::of(folder, overview)))
}
