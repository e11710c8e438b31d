//! Where an experiment stands: the state of each of its runs, and how much is done.

use std::time::Duration;

use super::{ExperimentError, ExperimentFolder, Phase, Task, TaskState};

/// Where one run stands.
#[derive(Clone, Debug)]
pub(crate) struct Standing<'a> {
    pub(crate) task: Task<'a>,
    pub(crate) state: TaskState,
    /// The part that is done, 0 to 1.
    pub(crate) fraction: f64,
    /// CPU seconds of solvers that all of it was thought to take before it began.
    pub(crate) planned_seconds: f64,
    /// What it has taken so far.
    pub(crate) spent_seconds: f64,
}

impl Standing<'_> {
    /// A finished run's process needs a moment to end.
    fn has_ended(&self) -> bool {
        self.state.phase == Phase::Finished && !self.state.running
    }
}

/// Where all runs stand at one moment.
#[derive(Clone, Debug)]
pub(crate) struct Overview<'a> {
    /// Every run, in the order of the plan.
    pub(crate) tasks: Vec<Standing<'a>>,
    /// The part of the experiment that is done, 0 to 1: the mean over its tasks.
    pub(crate) fraction: f64,
}

impl<'a> Overview<'a> {
    pub(crate) fn read(folder: &'a ExperimentFolder) -> Result<Self, ExperimentError> {
        Self::read_again(folder, None)
    }

    /// Reads only the states that may have changed since `earlier` was read.
    pub(crate) fn read_again(
        folder: &'a ExperimentFolder,
        earlier: Option<&Self>,
    ) -> Result<Self, ExperimentError> {
        let plan = &folder.plan;
        let mut tasks = Vec::new();
        for task in plan.tasks() {
            let known = earlier.and_then(|earlier| earlier.tasks.get(task.index));
            if let Some(ended) = known.filter(|known| known.has_ended()) {
                tasks.push(ended.clone());
                continue;
            }
            let state = folder.state_of(&task)?;
            let estimate = plan.kind.estimate(plan, &task, &state)?;

            let elapsed = if estimate.is_elapsed { state.elapsed_seconds } else { 0.0 };
            tasks.push(Standing {
                task,
                state,
                fraction: state.fraction(estimate),
                planned_seconds: estimate.sum(),
                spent_seconds: state.solver_seconds.max(elapsed),
            });
        }
        let done: f64 = tasks.iter().map(|standing| standing.fraction).sum();
        let fraction = done / tasks.len().max(1) as f64;
        Ok(Overview { tasks, fraction })
    }

    /// How many tasks are in this phase.
    pub(crate) fn count(&self, phase: Phase) -> usize {
        self.tasks.iter().filter(|standing| standing.state.phase == phase).count()
    }

    /// In how many run directories a process works.
    pub(crate) fn running(&self) -> usize {
        self.tasks.iter().filter(|standing| standing.state.running).count()
    }

    /// The time until all is finished, if as many processes go on as work now, one core each;
    /// `None` while none works, or nothing is done by which to tell. What is done took so much more
    /// or less than was planned, and so will the rest.
    pub(crate) fn left(&self) -> Option<Duration> {
        let begun = || self.tasks.iter().filter(|standing| standing.fraction > 0.0);
        let done: f64 = begun().map(|standing| standing.fraction * standing.planned_seconds).sum();
        let took: f64 = begun().map(|standing| standing.spent_seconds).sum();
        let pace = Some(took / done).filter(|pace| pace.is_finite() && *pace > 0.0)?;
        let running = Some(self.running()).filter(|running| *running > 0)?;
        let open = || {
            self.tasks.iter().map(|standing| (1.0 - standing.fraction) * standing.planned_seconds)
        };
        // One run is on one core, however many there are.
        let planned = (open().sum::<f64>() / running as f64).max(open().fold(0.0, f64::max));
        Duration::try_from_secs_f64(planned * pace).ok()
    }

    pub(crate) fn is_finished(&self) -> bool {
        self.count(Phase::Finished) == self.tasks.len()
    }
}

#[cfg(test)]
mod tests {
    use std::path::Path;

    use super::*;
    use crate::experiments::Plan;

    /// Of each run: the part that is done, whether a process works on it, and CPU seconds of
    /// solvers; 100 were planned.
    fn left(plan: &Plan, runs: [(f64, bool, f64); 3]) -> Option<f64> {
        let standing = |(task, (fraction, running, spent_seconds))| {
            let state = TaskState { running, ..TaskState::default() };
            Standing { task, state, fraction, planned_seconds: 100.0, spent_seconds }
        };
        let overview =
            Overview { tasks: plan.tasks().zip(runs).map(standing).collect(), fraction: 0.0 };
        overview.left().map(|left| left.as_secs_f64())
    }

    #[test]
    fn a_finished_run_is_read_again_until_its_process_has_ended() {
        let folder = ExperimentFolder::with_plan(Path::new("/nonexistent"), Plan::of_one_arm(3));
        let mut earlier = Overview::read(&folder).unwrap();
        earlier.tasks[0].state.phase = Phase::Finished;
        earlier.tasks[1].state.phase = Phase::Finished;
        earlier.tasks[1].state.running = true;

        let now = Overview::read_again(&folder, Some(&earlier)).unwrap();
        assert_eq!(now.running(), 0);
        assert_eq!(now.tasks[0].state.phase, Phase::Finished);
    }

    #[test]
    fn the_time_left_is_that_of_what_is_done_so_far() {
        let plan = Plan::of_one_arm(3);
        let (waiting, finished) = ((0.0, false, 0.0), (1.0, false, 100.0));
        // 200 of 300 are left, which took 1.5 times as long as planned, for two processes.
        assert_eq!(left(&plan, [(0.5, true, 70.0), (0.5, true, 80.0), waiting]), Some(150.0));
        // One run is left, of which half is done.
        assert_eq!(left(&plan, [finished, finished, (0.5, true, 50.0)]), Some(50.0));

        let late = (0.9, true, 90.0);
        assert_eq!(left(&plan, [late, late, (0.0, true, 0.0)]), Some(100.0), "the longest");
        assert_eq!(left(&plan, [(0.5, false, 50.0), waiting, waiting]), None, "nobody works");
        assert_eq!(left(&plan, [(0.0, true, 5.0), waiting, waiting]), None, "nothing is done");
    }
}
