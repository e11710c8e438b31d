//! The folder of an experiment: its plan, and one run directory for each arm and repeat, of hunts
//! for each defect.

use std::fs::File;
use std::path::{Path, PathBuf};

use super::ExperimentError;
use super::plan::{Plan, Task};
use super::state::{Phase, TaskState};
use msf_support::storage::file::is_unfinished;
use msf_support::storage::{RecordError, RunDirectory, version, write_atomically};

/// The names in an experiment's folder.
pub(crate) mod names {
    /// The plan: everything that decides the runs.
    pub(crate) const PLAN: &str = msf_support::storage::names::EXPERIMENT;
    /// `ARM/NNN`, of hunts `ARM/DEFECT/NNN`, a run directory each.
    pub(crate) const RUNS: &str = "runs";
    /// The tables as Markdown, CSV and LaTeX.
    pub(crate) const TABLES: &str = "tables";
    /// Held while one of the other files is written.
    pub(crate) const LOCK: &str = "lock";
}

#[derive(Clone, Debug)]
pub(crate) struct ExperimentFolder {
    root: PathBuf,
    pub(crate) plan: Plan,
}

impl ExperimentFolder {
    /// A folder with this plan. Nothing is read or written.
    pub(crate) fn with_plan(root: &Path, plan: Plan) -> Self {
        ExperimentFolder { root: root.to_owned(), plan }
    }

    /// Makes the folder of a plan, or goes on in one that holds runs of it.
    ///
    /// # Errors
    /// [`ExperimentError::Differs`] if it holds runs of another plan; [`ExperimentError::Occupied`]
    /// if it holds anything else; [`ExperimentError::Record`] if it cannot be written.
    pub(crate) fn begin(root: &Path, plan: Plan) -> Result<Self, ExperimentError> {
        match Self::read(root) {
            Ok(earlier) => plan
                .check_continues(&earlier.plan)
                .map_err(|what| ExperimentError::Differs { path: root.to_owned(), what })?,
            Err(ExperimentError::NotAnExperiment { .. }) => {}
            Err(error) => return Err(error),
        }
        plan.kind.check_folder(&plan, root)?;
        let folder = Self::with_plan(root, plan);
        make(&root.join(names::RUNS))?;
        folder.lock().and_then(|_held| version::stamp(root))?;
        // Paths and numbers of a plan are UTF-8 and finite, so that it can be written; an empty
        // file is refused.
        let toml = toml::to_string_pretty(&folder.plan).unwrap_or_default();
        folder.write(Path::new(names::PLAN), toml.as_bytes())?;
        Ok(folder)
    }

    /// Opens the folder of an experiment that was begun.
    pub(crate) fn read(root: &Path) -> Result<Self, ExperimentError> {
        version::check(root)?;
        let path = root.join(names::PLAN);
        let text = std::fs::read_to_string(&path).map_err(|source| match source.kind() {
            std::io::ErrorKind::NotFound => {
                ExperimentError::NotAnExperiment { path: root.to_owned() }
            }
            _ => RecordError::read(&path)(source).into(),
        })?;
        let plan = toml::from_str(&text)
            .map_err(|source| ExperimentError::Parse { path, source: Box::new(source) })?;
        Ok(Self::with_plan(root, plan))
    }

    /// The run directories of the searches that have begun; `None` if `root` holds no experiment.
    pub(crate) fn searches_in(root: &Path) -> Result<Option<Vec<PathBuf>>, ExperimentError> {
        if !root.join(names::PLAN).is_file() {
            return Ok(None);
        }

        let folder = Self::read(root)?;
        let runs = folder.plan.tasks().map(|task| folder.run_of(&task));
        Ok(Some(runs.filter(|run| RunDirectory::is_begun(run)).collect()))
    }

    pub(crate) fn root(&self) -> &Path {
        &self.root
    }

    pub(crate) fn run_of(&self, task: &Task<'_>) -> PathBuf {
        self.root.join(self.plan.kind.run_folder(task))
    }

    /// How far a task is.
    pub(crate) fn state_of(&self, task: &Task<'_>) -> Result<TaskState, ExperimentError> {
        let root = self.run_of(task);
        version::check(&root)?;
        self.plan.kind.state(&root, task)
    }

    /// The tasks that are finished. It is an error if there is none.
    pub(super) fn finished_tasks(&self) -> Result<Vec<Task<'_>>, ExperimentError> {
        let mut finished = Vec::new();
        for task in self.plan.tasks() {
            if self.state_of(&task)?.phase == Phase::Finished {
                finished.push(task);
            }
        }
        if finished.is_empty() {
            return Err(ExperimentError::NothingFinished { path: self.root.clone() });
        }
        Ok(finished)
    }

    /// Writes a file below the folder, as a whole. Several processes may do so at once: jobs, and
    /// users on several machines.
    pub(crate) fn write(&self, name: &Path, content: &[u8]) -> Result<PathBuf, ExperimentError> {
        let path = self.root.join(name);
        if let Some(parent) = path.parent() {
            make(parent)?;
        }
        let _held = self.lock()?;
        write_atomically(&path, content)?;
        Ok(path)
    }

    fn lock(&self) -> Result<File, RecordError> {
        let path = self.root.join(names::LOCK);
        let opened = File::options().create(true).truncate(false).write(true).open(&path);
        opened
            .and_then(|file| file.lock().map(|()| file))
            .map_err(|source| RecordError::Write { path, source })
    }
}

/// Refuses a folder without a plan that holds more than a process leaves, or has done so far, that
/// is making an experiment.
pub(super) fn check_unoccupied(root: &Path) -> Result<(), ExperimentError> {
    let is_ours = |name: &std::ffi::OsStr| {
        name == names::RUNS
            || name == names::LOCK
            || is_unfinished(name, names::PLAN)
            || version::is_own(name)
    };
    let mut present =
        std::fs::read_dir(root).into_iter().flatten().flatten().map(|entry| entry.file_name());
    let has_more = present.any(|name| !is_ours(&name));
    if has_more && !root.join(names::PLAN).is_file() {
        return Err(ExperimentError::Occupied { path: root.to_owned() });
    }
    Ok(())
}

fn make(folder: &Path) -> Result<(), ExperimentError> {
    let made = std::fs::create_dir_all(folder);
    made.map_err(|source| RecordError::Write { path: folder.to_owned(), source }.into())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn many_may_write_one_file_at_once() {
        let root = tempfile::tempdir().unwrap();
        let plan = Plan::of_one_arm(1);
        std::thread::scope(|scope| {
            for _ in 0..8 {
                scope.spawn(|| {
                    for _ in 0..20 {
                        ExperimentFolder::begin(&root.path().join("e"), plan.clone()).unwrap();
                    }
                });
            }
        });
        assert_eq!(ExperimentFolder::read(&root.path().join("e")).unwrap().plan, plan);
        std::fs::write(root.path().join("thesis.tex"), "x").unwrap();
        let refused = ExperimentFolder::begin(root.path(), plan).unwrap_err();
        assert!(
            refused.to_string().contains("holds something other than an experiment"),
            "{refused}"
        );
    }
}
