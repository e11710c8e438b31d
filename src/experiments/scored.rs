//! What the kinds share that run `fuzz` and score its defects afterwards: planted causes and
//! reported regressions.

use std::fs;
use std::path::{Path, PathBuf};
use std::time::Duration;

use super::task::TaskRun;
use super::{ExperimentError, Phase, TaskState};
use crate::defects::store::views::{EXAMPLES, PROBABLE};
use crate::fuzzing::config::absolute;
use msf_smt::smtlib::script::Script;
use msf_solvers::evaluate::runtime::ran_out;
use msf_solvers::evaluate::time;
use msf_solvers::solver::installed::Solver;
use msf_support::storage::RunDirectory;

/// In the folder of a run: what `fuzz` writes.
pub(crate) const RUN: &str = "run";
/// The seconds after which each folder of `defects/` was first seen.
pub(super) const TIMES: &str = "times.json";

/// A script is slow on a solver without an answer in this CPU time.
const SLOW: Duration = Duration::from_secs(1);

/// Locks the run's folder, and has `work` continue there from the run's phase, unless it is
/// finished.
pub(super) fn finish(
    run: &TaskRun<'_>,
    work: impl FnOnce(&Path, Phase) -> anyhow::Result<()>,
) -> anyhow::Result<()> {
    let root = absolute(&run.root());
    let _alone = RunDirectory::claim(&root)?;
    match run.phase()? {
        Phase::Finished => Ok(()),
        phase => work(&root, phase),
    }
}

/// `marks` are files in `root`, each with the phase that it begins, the latest first.
pub(super) fn state(root: &Path, marks: &[(&str, Phase)]) -> Result<TaskState, ExperimentError> {
    let running = RunDirectory::is_in_use(root);
    let marked = marks.iter().find(|(name, _)| root.join(name).is_file()).map(|(_, phase)| *phase);
    // A search that was stopped begins again.
    let Some(phase) = marked.or(running.then_some(Phase::Searching)) else {
        return Ok(TaskState::default());
    };
    let mut state = TaskState { phase, running, ..TaskState::default() };
    state.count_generations(&root.join(RUN))?;
    Ok(state)
}

pub(super) fn is_slow(script: &Script, solver: &Solver, run: &TaskRun<'_>) -> anyhow::Result<bool> {
    Ok(ran_out(&time(script, solver, SLOW, run.interrupt)?, SLOW))
}

/// The further scripts in a defect's folder, sorted.
pub(super) fn examples(defect: &Path) -> Vec<PathBuf> {
    scripts_in(&defect.join(EXAMPLES))
}

/// Its sample of the scripts that probably have its cause, sorted.
pub(super) fn probable_members(defect: &Path) -> Vec<PathBuf> {
    scripts_in(&defect.join(PROBABLE))
}

fn scripts_in(folder: &Path) -> Vec<PathBuf> {
    let mut files = entries(folder);
    files.retain(|file| file.extension().is_some_and(|it| it == "smt2"));
    files
}

/// Sorted; none if there is no such folder.
pub(super) fn entries(folder: &Path) -> Vec<PathBuf> {
    let mut paths: Vec<PathBuf> =
        fs::read_dir(folder).into_iter().flatten().flatten().map(|it| it.path()).collect();
    paths.sort();
    paths
}
