//! The finished hunts of an experiment.

use super::layout::Table;
use crate::defects::hunt::choices::Minimise;
use crate::defects::hunt::size::ScriptSize;
use crate::experiments::{
    Defect, ExperimentError, ExperimentFolder, External, HuntRun, Hunts, Plan, Rediscovery, Task,
};

/// The finished runs of an experiment of hunts.
#[derive(Clone, Debug)]
pub(super) struct Hunted<'a> {
    /// What they are runs of.
    pub(super) plan: &'a Plan,
    /// What they have in common.
    pub(super) hunts: &'a Hunts,
    /// The runs, in the order of the plan.
    pub(super) runs: Vec<FinishedHunt<'a>>,
}

/// A hunt that came to its end.
#[derive(Clone, Debug)]
pub(super) struct FinishedHunt<'a> {
    pub(super) task: Task<'a>,
    pub(super) defect: &'a Defect,
    /// Whether it found that.
    pub(super) found: bool,
    /// Scripts until then, or in all.
    pub(super) scripts: u64,
    /// CPU seconds of the solver until then.
    pub(super) seconds: f64,
    /// The script that shows the defect, as it was found.
    pub(super) before: Option<ScriptSize>,
    /// What minimising made of it; none if that failed.
    pub(super) after: Option<ScriptSize>,
    /// CPU seconds that minimising took, of solvers, or of another reducer with all that it ran;
    /// none if nothing was to be minimised.
    pub(super) minimising_seconds: Option<f64>,
    /// What a reducer did after the hunt.
    pub(super) external: Option<External>,
    /// What tells its bug class.
    pub(super) class: Option<String>,
    /// What the version without the defect said.
    pub(super) rediscovery: Option<Rediscovery>,
}

impl FinishedHunt<'_> {
    /// What minimising made of the script, if that has fewer bytes.
    pub(super) fn smaller(&self) -> Option<ScriptSize> {
        self.after.filter(|after| self.before.is_some_and(|before| after.bytes < before.bytes))
    }
}

impl<'a> Hunted<'a> {
    pub(super) fn read(
        folder: &'a ExperimentFolder,
        hunts: &'a Hunts,
    ) -> Result<Self, ExperimentError> {
        let plan = &folder.plan;
        let mut runs = Vec::new();
        for task in folder.finished_tasks()? {
            let (run, config) = (HuntRun::new(&folder.run_of(&task)), hunts.config_of(task.arm)?);
            if let (Some(outcome), Some(defect)) = (run.outcome()?, task.defect) {
                let reduced = run.external_outcome()?;
                let found = outcome.first(defect.kind).is_some();
                let of_solvers = (found && config.minimise != Minimise::None)
                    .then_some(outcome.tally.minimising_seconds);
                let (before, after) = run.sizes(defect, config.reducer.is_some())?.unzip();
                runs.push(FinishedHunt {
                    task,
                    defect,
                    found,
                    scripts: outcome.tally.scripts,
                    seconds: outcome.tally.solver_seconds,
                    before,
                    after: after.flatten(),
                    minimising_seconds: reduced
                        .as_ref()
                        .map(|reduced| reduced.cpu_seconds)
                        .or(of_solvers),
                    external: reduced,
                    class: run.class(defect)?,
                    rediscovery: run.rediscovery()?,
                });
            }
        }
        if runs.is_empty() {
            return Err(ExperimentError::NothingFinished { path: folder.root().to_owned() });
        }
        Ok(Hunted { plan, hunts, runs })
    }

    /// The runs of an arm that hunted for a defect, or for any.
    pub(super) fn of(&self, arm: &str, defect: Option<&Defect>) -> Vec<&FinishedHunt<'a>> {
        let own = |run: &&FinishedHunt<'_>| {
            run.task.arm.name == arm && defect.is_none_or(|defect| defect.name == run.defect.name)
        };
        self.runs.iter().filter(own).collect()
    }

    /// How many runs are finished, of how many.
    pub(super) fn finished(&self) -> String {
        format!("{} of {} runs are finished", self.runs.len(), self.plan.tasks().count())
    }

    /// A table of all runs, one row each, for those who compute on.
    pub(super) fn runs_table(&self) -> Table {
        Table::of_runs()
            .fill(&self.runs)
            .store("arm", |run| &run.task.arm.name)
            .store("defect", |run| &run.defect.name)
            .store("repeat", |run| run.task.repeat)
            .store("seed", |run| self.plan.seed_of(run.task.repeat))
            .store("found", |run| run.found)
            .store("instances", |run| run.scripts)
            .store("solver_seconds", |run| run.seconds)
            .store_some("bytes_before", |run| Some(run.before?.bytes))
            .store_some("assertions_before", |run| Some(run.before?.assertions))
            .store_some("depth_before", |run| Some(run.before?.depth))
            .store_some("bytes", |run| Some(run.after?.bytes))
            .store_some("assertions", |run| Some(run.after?.assertions))
            .store_some("depth", |run| Some(run.after?.depth))
            .store_some("minimising_seconds", |run| run.minimising_seconds)
            .store_some("external_ended", |run| Some(&run.external.as_ref()?.ended))
            .finish()
    }
}
