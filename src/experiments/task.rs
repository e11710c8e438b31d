//! One run of an experiment, from wherever it is to its end, and the jobs of the program that runs
//! are made of.

use std::num::NonZeroUsize;
use std::path::{Path, PathBuf};
use std::time::{Duration, Instant};

use anyhow::Context;

use super::{Defect, ExperimentFolder, HuntConfig, Phase, Task};
use crate::defects::oracle::OracleError;
use crate::defects::reports::List;
use crate::defects::store::CountedCause;
use crate::fuzzing::config::RunOptions;
use msf_smt::smtlib::script::Script;
use msf_solvers::evaluate::EvaluateError;
use msf_solvers::solver::installed::Solver;
use msf_solvers::solver::process::Interrupt;
use msf_solvers::solver::profile::SolverSpec;
use msf_support::storage::RunDirectory;

/// What the subcommands do, as far as runs need it. The command line hands it in.
pub(crate) trait Jobs {
    /// The user's file with more solver profiles.
    fn profiles(&self) -> Option<&Path>;

    /// Finds a solver, and fetches it if necessary.
    fn solver(&self, spec: &SolverSpec) -> anyhow::Result<Solver>;

    /// The target and the reference of the search in `root`. It is an error if one has been
    /// replaced since.
    fn solvers_of(&self, root: &Path) -> anyhow::Result<[Solver; 2]>;

    /// The script in a file of a run.
    fn script(&self, file: &Path) -> anyhow::Result<Script>;

    /// The readable scripts at these paths, with their names.
    fn seeds(&self, paths: &[PathBuf]) -> anyhow::Result<Vec<(String, Script)>>;

    /// Begins or resumes a search in `root`.
    fn fuzz(
        &self,
        root: &Path,
        settings: RunOptions,
        suspects: Suspects,
        threads: NonZeroUsize,
    ) -> anyhow::Result<()>;

    /// Groups and confirms the candidates of the search in `root`, on one core.
    fn triage(
        &self,
        root: &Path,
        budget: Duration,
        confirm_limit: Option<Duration>,
    ) -> anyhow::Result<List>;

    /// The causes of all those candidates, on one core.
    fn causes(&self, root: &Path) -> anyhow::Result<Vec<CountedCause>>;

    /// Hunts on one core.
    fn hunt(&self, hunt: &HuntOrder<'_>) -> anyhow::Result<()>;
}

/// What a search does with its suspect answers.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Suspects {
    Kept,
    Checked,
}

/// A hunt to be made.
#[derive(Debug)]
pub(crate) struct HuntOrder<'a> {
    pub(crate) folder: PathBuf,
    /// Whether the folder holds its beginning.
    pub(crate) resumes: bool,
    pub(crate) config: &'a HuntConfig,
    pub(crate) defect: Option<&'a Defect>,
    pub(crate) seed: u64,
}

/// A run that this process makes.
pub(crate) struct TaskRun<'a> {
    pub(crate) folder: &'a ExperimentFolder,
    pub(crate) task: Task<'a>,
    pub(crate) jobs: &'a dyn Jobs,
    /// Scripts at once, where the kind can run several.
    pub(crate) threads: NonZeroUsize,
    pub(crate) interrupt: &'a Interrupt,
}

impl TaskRun<'_> {
    /// Makes the run, after waiting up to `patience` for another process in its folder. `false`
    /// after an interrupt.
    pub(crate) fn finish(&self, patience: Duration) -> anyhow::Result<bool> {
        wait_until_free(&self.root(), patience, self.interrupt);
        match self.folder.plan.kind.run(self) {
            Err(error) if is_interrupt(&error) => return Ok(false),
            ended => ended.with_context(|| format!("run {}", self.task))?,
        }
        Ok(self.phase()? == Phase::Finished)
    }

    pub(super) fn root(&self) -> PathBuf {
        self.folder.run_of(&self.task)
    }

    /// Decides all that is random.
    pub(super) fn seed(&self) -> u64 {
        self.folder.plan.seed_of(self.task.repeat)
    }

    pub(super) fn phase(&self) -> anyhow::Result<Phase> {
        Ok(self.folder.state_of(&self.task)?.phase)
    }
}

fn is_interrupt(error: &anyhow::Error) -> bool {
    matches!(error.downcast_ref(), Some(EvaluateError::Interrupted))
        || matches!(error.downcast_ref(), Some(OracleError::Interrupted))
}

/// How often it is looked whether a run directory is free.
const LOOK_INTERVAL: Duration = Duration::from_millis(200);

/// Waits for a process that works in the run directory: an orphan of a job that the cluster started
/// again. Whoever finds the directory in use after that says so.
fn wait_until_free(root: &Path, patience: Duration, interrupt: &Interrupt) {
    let until = Instant::now() + patience;
    while RunDirectory::is_in_use(root) && Instant::now() < until && !interrupt.is_set() {
        std::thread::sleep(LOOK_INTERVAL);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_run_waits_for_its_orphan_but_not_for_ever() {
        let folder = tempfile::tempdir().unwrap();
        let root = folder.path().join("run");
        let orphan = RunDirectory::create(&root).unwrap();
        wait_until_free(&root, Duration::ZERO, &Interrupt::new());
        assert!(RunDirectory::is_in_use(&root));
        let end = std::thread::spawn(move || {
            std::thread::sleep(Duration::from_millis(300));
            drop(orphan);
        });
        wait_until_free(&root, Duration::from_mins(10), &Interrupt::new());
        assert!(!RunDirectory::is_in_use(&root));
        end.join().unwrap();
    }
}
