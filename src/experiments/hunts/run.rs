//! A hunt as a task of an experiment: a hunt in the run's folder, then another reducer if the arm
//! has one.

use std::fs;
use std::path::Path;
use std::time::Duration;

use anyhow::Context;

use super::external::Reducer;
use super::shown::{Asked, Shown};
use super::{Hunts, ours, rediscovered};
use crate::defects::hunt::outcome::names;
use crate::defects::reduce::property::Meter;
use crate::defects::reduce::strategy::Strategy;
use crate::experiments::hunt_settings::ReducerChoice;
use crate::experiments::task::{HuntOrder, TaskRun};
use crate::experiments::{ExperimentFolder, HuntRun, Task};
use crate::fuzzing::record::copy;
use msf_solvers::solver::process::Interrupt;
use msf_support::failure::NotWritten;
use msf_support::storage::file::remove_folder;
use msf_support::storage::{RunDirectory, write_atomically};

/// A script that is to be made smaller after the hunt.
pub(super) struct Reduction<'a> {
    pub(super) script_file: &'a Path,
    /// Where the result goes.
    pub(super) folder: &'a Path,
    /// Who tells whether a script still shows the defect.
    pub(super) asked: Asked<'a>,
    /// The reducer's CPU time, with all that it runs.
    pub(super) allowance: Duration,
    pub(super) interrupt: &'a Interrupt,
}

/// What makes the script small after the hunt.
#[derive(Debug)]
enum AfterHunt<'a> {
    Ours(Strategy),
    Theirs(Reducer<'a>),
}

impl<'a> AfterHunt<'a> {
    fn of(choice: &'a ReducerChoice) -> anyhow::Result<Self> {
        Ok(match choice {
            ReducerChoice::Strategy(strategy) => AfterHunt::Ours(*strategy),
            ReducerChoice::Command(words) => AfterHunt::Theirs(Reducer::of(words)?),
        })
    }

    /// Has `script_file` reduced, and records in `run` what came of it. `false` after an
    /// interrupt, which leaves no record.
    fn reduce(
        &self,
        script_file: &Path,
        run: &HuntRun,
        shown: &Shown,
        task: &TaskRun<'_>,
    ) -> anyhow::Result<bool> {
        // Before it runs: a solver that is missing is no failure of the reducer.
        let provers = shown.provers(task.jobs)?;
        let meter = Meter::default();
        let folder = &run.external();
        fs::create_dir_all(folder).map_err(|source| NotWritten { path: folder.clone(), source })?;

        let reduction = Reduction {
            script_file,
            folder,
            asked: shown.asked(&provers, &meter),
            allowance: shown.allowance,
            interrupt: task.interrupt,
        };
        let record = match self {
            AfterHunt::Ours(strategy) => ours::reduce(*strategy, &reduction, &meter)?,
            AfterHunt::Theirs(reducer) => {
                let program = std::env::current_exe().context("cannot find this program")?;
                reducer.reduce(&reduction, &shown.test(&program))?
            }
        };

        let Some(record) = record else { return Ok(false) };
        write_atomically(&run.external_record(), &serde_json::to_vec_pretty(&record)?)?;
        Ok(true)
    }
}

/// Hunts until the defect is found, in a folder that no other process works in. One that was
/// stopped before is begun again; one that compares solvers, which may take hours, goes on.
pub(super) fn run(hunts: &Hunts, task: &TaskRun<'_>) -> anyhow::Result<()> {
    let (config, defect) = (hunts.config_of(task.task.arm)?, task.task.defect);
    // Before an hour of hunting.
    let reducer = config.reducer.as_ref().map(AfterHunt::of).transpose()?;
    let _alone = RunDirectory::claim(&task.root())?;
    let run = HuntRun::new(&task.root());
    if run.outcome()?.is_none() {
        let resumes = defect.is_none() && run.is_begun();
        if !resumes {
            remove_folder(&run.hunt())?;
        }
        match same_hunt(hunts, task.folder, task.task)? {
            Some(same) => take_over(&same.hunt(), &run.hunt())?,
            None => task.jobs.hunt(&HuntOrder {
                folder: run.hunt(),
                resumes,
                config: &config,
                defect,
                seed: task.seed(),
            })?,
        }
    }
    let Some((outcome, defect)) = run.outcome()?.filter(|_| !task.interrupt.is_set()).zip(defect)
    else {
        return Ok(());
    };
    if let Some(reducer) = reducer
        && let Some(found) = outcome.first(defect.kind)
        && run.external_outcome()?.is_none()
    {
        remove_folder(&run.external())?;
        let script_file = found.folder(&run.hunt()).join(names::SCRIPT);
        let shown = Shown::of(defect, &script_file, config.limit, task.jobs, task.interrupt)?;
        if !reducer.reduce(&script_file, &run, &shown, task)? {
            return Ok(());
        }
    }
    if defect.fixed.is_some() && run.rediscovery()?.is_none() {
        rediscovered::ask(defect, &outcome, &run, config.limit, task.jobs, task.interrupt)?;
    }
    Ok(())
}

/// A hunt that came to its end in another arm, and would be the same here: only what comes after it
/// differs.
fn same_hunt(
    hunts: &Hunts,
    folder: &ExperimentFolder,
    task: Task<'_>,
) -> anyhow::Result<Option<HuntRun>> {
    let (arm, repeat) = (task.arm, task.repeat);
    let Some(defect) = task.defect.filter(|_| hunts.has_reducer(arm)) else { return Ok(None) };
    for other in folder.plan.tasks() {
        let is_same =
            other.defect.is_some_and(|other| other.name == defect.name) && other.repeat == repeat;
        if is_same && other.arm.name != arm.name && hunts.are_alike(other.arm, arm) {
            let run = HuntRun::new(&folder.run_of(&other));
            if run.outcome()?.is_some() {
                return Ok(Some(run));
            }
        }
    }
    Ok(None)
}

/// Copies the folder of a hunt, which is there as a whole or not at all.
fn take_over(from: &Path, to: &Path) -> anyhow::Result<()> {
    let part = to.with_extension("part");
    remove_folder(&part)?;
    copy(from, &part)
        .with_context(|| format!("cannot copy {} to {}", from.display(), part.display()))?;
    fs::rename(&part, to).map_err(|source| NotWritten { path: to.to_owned(), source })?;
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_hunt_is_taken_over_with_all_its_folders_in_place_of_what_a_kill_left() {
        let root = tempfile::tempdir().unwrap();
        let (from, to) = (root.path().join("from"), root.path().join("run/hunt"));
        fs::create_dir_all(from.join("findings/001")).unwrap();
        fs::write(from.join("hunt.json"), "{}").unwrap();
        fs::write(from.join("findings/001/instance.smt2"), "(check-sat)").unwrap();
        fs::create_dir_all(root.path().join("run/hunt.part/findings/002")).unwrap();
        take_over(&from, &to).unwrap();
        assert_eq!(
            fs::read_to_string(to.join("findings/001/instance.smt2")).unwrap(),
            "(check-sat)"
        );
        assert!(to.join("hunt.json").is_file() && !to.join("findings/002").exists());
        assert!(!root.path().join("run/hunt.part").exists());
        let missing = take_over(&root.path().join("none"), &to).unwrap_err();
        assert!(format!("{missing:#}").contains("cannot copy"), "{missing:#}");
    }
}
