//! The run directory itself: its layout, its lock, and that nothing in it is ever overwritten by
//! accident.

use std::fs::{File, TryLockError};
use std::io::Write;
use std::path::{Path, PathBuf};
use std::time::Duration;

use super::error::RecordError;
use super::file::{is_unfinished, write_atomically};
use super::version;

/// The names in a run directory.
pub mod names {
    /// Everything that decides the run, resolved.
    pub const CONFIG: &str = "config.toml";
    /// Versions, machine, command.
    pub const ENVIRONMENT: &str = "environment.json";
    /// One row per evaluation.
    pub const EVALUATIONS: &str = "evaluations.csv";
    /// One row per generation.
    pub const GENERATIONS: &str = "generations.csv";
    /// The members of each generation's population.
    pub const POPULATIONS: &str = "populations.csv";
    /// The final population.
    pub const POPULATION: &str = "population";
    /// The Pareto front.
    pub const FRONT: &str = "front.csv";
    /// The final population, run again at a higher limit.
    pub const RESULT_SET: &str = "result_set.csv";
    /// One folder per defect.
    pub const DEFECTS: &str = "defects";
    /// The reduced script, in the folder of a defect.
    pub const REDUCED: &str = "reduced.smt2";
    /// The pattern of what makes that script slow, in the same folder.
    pub const PATTERN: &str = "pattern.smt2";
    /// The scripts of fixed defects that fail again.
    pub const RETURNED: &str = "returned";
    /// Suspicions that are not confirmed, one folder each.
    pub const CANDIDATES: &str = "candidates";
    /// What was learned of candidates.
    pub const KNOWN: &str = "known.jsonl";
    /// The defect store, of a run or a triage.
    pub const STORE: &str = "defects.jsonl";
    /// One row per script on which a solver may be wrong.
    pub const SUSPECT_TABLE: &str = "suspects.csv";
    /// These scripts.
    pub const SUSPECTS: &str = "suspects";
    /// What a hunt made of them.
    pub const HUNT: &str = "hunt";
    /// Scripts on which this program itself failed, `ID.smt2`.
    pub const INTERNAL_ERRORS: &str = "internal-errors";
    /// What a triage made of the defects and candidates.
    pub const TRIAGE: &str = "triage";
    /// What the triage came to, in numbers, of a run of an experiment.
    pub const TRIAGED: &str = "triaged.json";
    /// The result of a comparison.
    pub const COMPARISON: &str = "compare.json";
    /// The causes of all candidates of an experiment's run.
    pub const CENSUS: &str = "census.json";
    /// The triage behind that.
    pub const CENSUS_STORE: &str = "census";
    /// The archive.
    pub const COVERAGE: &str = "coverage.csv";
    /// The archive for LCOV, and what reads its tracefiles.
    pub const TRACEFILE: &str = "coverage.info";
    /// The blocks and functions that were reached, by generation.
    pub const BLOCKS: &str = "blocks.csv";
    /// The functions of the target that the reference lacks.
    pub const CHANGED: &str = "changed.csv";
    /// A simple script for each block that was reached.
    pub const CORPUS: &str = "corpus.json";
    pub const TEMPLATES: &str = "templates.json";
    /// How many defects the run had confirmed by when.
    pub const CONFIRMED: &str = "confirmed.csv";
    /// What a run has taken from the runs of `--known`.
    pub const EARLIER: &str = "earlier.json";
    /// The time that a search of only templates has used.
    pub const CLOCK: &str = "clock.json";
    /// What `report` and scripts read.
    pub const SUMMARY: &str = "summary.json";
    /// What a replay needs.
    pub const OBSERVATIONS: &str = "observations";
    /// State for `--resume`.
    pub const CHECKPOINT: &str = "checkpoint";
    /// The structured log.
    pub const LOG: &str = "log.jsonl";
    /// The plan of an experiment, in the folder above its runs.
    pub const EXPERIMENT: &str = "experiment.toml";
    /// Held while a process works in the directory.
    pub const LOCK: &str = "lock";
}

/// The folders of a run directory.
const FOLDERS: [&str; 4] =
    [names::POPULATION, names::DEFECTS, names::CANDIDATES, names::OBSERVATIONS];

/// Who looks whether a directory is in use holds its lock for a moment, and so does a solver that a
/// killed run was about to start, on a busy machine for longer: the lock is tried for two seconds.
const LOCK_TRIES: u32 = 40;
/// Between two tries.
const LOCK_PAUSE: Duration = Duration::from_millis(50);

/// A run directory that this process alone works in.
#[derive(Debug)]
pub struct RunDirectory {
    root: PathBuf,
    /// Locked as long as it is open; the kernel unlocks it however the process ends.
    lock: File,
}

impl Drop for RunDirectory {
    fn drop(&mut self) {
        // Closing is not enough while a solver that is being started has a copy of the descriptor.
        drop(self.lock.unlock());
    }
}

impl RunDirectory {
    /// Whether a new run may be recorded in `root`: it must not exist, be empty, or hold only what
    /// a run left that was killed before it began.
    ///
    /// # Errors
    /// [`RecordError::Exists`] if it holds anything else; [`RecordError::Read`].
    pub fn check_free(root: &Path) -> Result<(), RecordError> {
        let entries = match std::fs::read_dir(root) {
            Ok(entries) => entries,
            Err(error) if error.kind() == std::io::ErrorKind::NotFound => return Ok(()),
            Err(error) if error.kind() == std::io::ErrorKind::NotADirectory && !root.exists() => {
                return Ok(());
            }
            Err(_) if root.exists() => return Err(RecordError::Exists { path: root.to_owned() }),
            Err(source) => return Err(RecordError::Read { path: root.to_owned(), source }),
        };
        // A run begins with its lock. Without one, a folder such as `population/` is the user's.
        let was_begun = || root.join(names::LOCK).exists();
        let is_empty = |name: &std::ffi::OsStr| {
            std::fs::read_dir(root.join(name)).is_ok_and(|it| it.count() == 0)
        };

        for entry in entries {
            let name = entry.map_err(RecordError::read(root))?.file_name();
            let is_of = |own: &str| name == own || is_unfinished(&name, own);
            let before = [names::LOCK, names::LOG, names::ENVIRONMENT, version::FILE];
            // Of the configuration only the file that would have become it.
            let left_behind = FOLDERS.iter().chain(&before).any(|own| is_of(own))
                || (is_of(names::STORE) && root.join(names::LOG).exists())
                || (is_of(names::CONFIG) && !root.join(names::CONFIG).exists());
            if !(left_behind && (was_begun() || is_empty(&name))) {
                return Err(RecordError::Exists { path: root.to_owned() });
            }
        }
        Ok(())
    }

    /// Makes a new run directory where [`check_free`](Self::check_free) allows it.
    ///
    /// # Errors
    /// Those of `check_free`; [`RecordError::Write`] if it cannot be made.
    pub fn create(root: &Path) -> Result<Self, RecordError> {
        Self::check_free(root)?;
        std::fs::create_dir_all(root).map_err(RecordError::write(root))?;
        let directory = Self::locked(root)?;
        // Another process may have recorded a whole run while this one waited for the lock.
        Self::check_free(root)?;
        version::stamp(root)?;
        for folder in FOLDERS {
            let folder = root.join(folder);
            std::fs::create_dir_all(&folder).map_err(RecordError::write(&folder))?;
        }
        Ok(directory)
    }

    /// Opens the directory of an earlier run, to go on in it.
    pub fn open(root: &Path) -> Result<Self, RecordError> {
        version::check(root)?;
        if !root.join(names::CONFIG).is_file() {
            return Err(RecordError::NotARun { path: root.to_owned(), missing: names::CONFIG });
        }
        Self::locked(root)
    }

    /// Makes a folder that is laid out in another way, such as a hunt's, or opens it, to work in it
    /// alone.
    pub fn claim(root: &Path) -> Result<Self, RecordError> {
        version::check(root)?;
        std::fs::create_dir_all(root).map_err(RecordError::write(root))?;
        let directory = Self::locked(root)?;
        version::stamp(root)?;
        Ok(directory)
    }

    /// Whether a folder is a run directory in which something was evaluated.
    pub fn has_run(root: &Path) -> bool {
        root.join(names::CONFIG).is_file() && root.join(names::EVALUATIONS).is_file()
    }

    /// Whether a folder is a run directory, in which perhaps nothing was evaluated yet.
    pub fn is_begun(root: &Path) -> bool {
        root.join(names::CONFIG).is_file()
    }

    /// Whether a process works in the run directory now.
    pub fn is_in_use(root: &Path) -> bool {
        let Ok(file) = File::open(root.join(names::LOCK)) else { return false };
        matches!(file.try_lock_shared(), Err(TryLockError::WouldBlock))
    }

    fn locked(root: &Path) -> Result<Self, RecordError> {
        let path = root.join(names::LOCK);
        let opened =
            File::options().read(true).write(true).create(true).truncate(false).open(&path);
        let mut lock = opened.map_err(RecordError::write(&path))?;

        for _ in 0..LOCK_TRIES {
            match lock.try_lock() {
                Ok(()) => {
                    lock.set_len(0)
                        .and_then(|()| writeln!(lock, "{}", std::process::id()))
                        .map_err(RecordError::write(&path))?;
                    return Ok(RunDirectory { root: root.to_owned(), lock });
                }
                Err(TryLockError::WouldBlock) => std::thread::sleep(LOCK_PAUSE),
                Err(TryLockError::Error(source)) => {
                    return Err(RecordError::Write { path, source });
                }
            }
        }

        // The number is only for the message.
        let process = std::fs::read_to_string(&path).unwrap_or_default();
        Err(RecordError::Locked { path: root.to_owned(), process: process.trim().to_owned() })
    }

    pub fn root(&self) -> &Path {
        &self.root
    }

    /// The path of a file in it (see [`names`]).
    pub fn path(&self, name: &str) -> PathBuf {
        self.root.join(name)
    }

    /// Writes a file of the directory as a whole, atomically.
    pub fn write(&self, name: &str, content: &[u8]) -> Result<(), RecordError> {
        write_atomically(&self.path(name), content)
    }

    /// Writes a value as JSON for people, replacing what was there.
    ///
    /// # Errors
    /// [`RecordError::Write`]; what was there stays.
    pub fn write_json(&self, name: &str, value: &impl serde::Serialize) -> Result<(), RecordError> {
        let json = serde_json::to_vec_pretty(value);
        let mut json = json.map_err(|error| RecordError::damaged(&self.path(name), error))?;
        json.push(b'\n');
        self.write(name, &json)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_folder_with_anything_in_it_is_not_taken() {
        let folder = tempfile::tempdir().unwrap();
        std::fs::write(folder.path().join("thesis.tex"), "x").unwrap();
        std::assert_matches!(RunDirectory::create(folder.path()), Err(RecordError::Exists { .. }));
        assert_eq!(std::fs::read_dir(folder.path()).unwrap().count(), 1);
    }

    #[test]
    fn a_users_folder_with_one_of_our_names_is_not_taken() {
        let folder = tempfile::tempdir().unwrap();
        std::fs::create_dir(folder.path().join(names::POPULATION)).unwrap();
        assert!(RunDirectory::check_free(folder.path()).is_ok());

        std::fs::write(folder.path().join("population/cities.csv"), "x").unwrap();
        assert!(RunDirectory::check_free(folder.path()).is_err());
    }

    #[test]
    fn two_cannot_work_in_one_directory() {
        let folder = tempfile::tempdir().unwrap();
        let root = folder.path().join("run");
        let first = RunDirectory::create(&root).unwrap();
        first.write(names::CONFIG, b"").unwrap();
        let message = RunDirectory::open(&root).unwrap_err().to_string();
        assert!(
            message.ends_with(&format!("is in use by process {}", std::process::id())),
            "{message}"
        );
        drop(first);
        assert!(RunDirectory::open(&root).is_ok());
    }

    #[test]
    fn a_folder_without_a_configuration_is_no_run() {
        let folder = tempfile::tempdir().unwrap();
        std::assert_matches!(RunDirectory::open(folder.path()), Err(RecordError::NotARun { .. }));
    }
}
