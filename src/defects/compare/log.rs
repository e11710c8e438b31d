//! Saves the judge's log of a comparison. No run is made twice, so a comparison resumes by starting
//! again, and a solver that has not changed costs nothing.

use std::collections::HashMap;
use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::time::{Duration, Instant};

use parking_lot::Mutex;
use serde::{Deserialize, Serialize};

use super::check::Check;
use super::run::Run;
use crate::defects::oracle::judge::{self, Key, RunLog, name_build};
use crate::defects::oracle::prover::Prover;
use crate::defects::oracle::results::CheckedResults;
use msf_support::storage::{RecordError, json_lines};

pub(crate) const RUNS: &str = "runs.jsonl";
/// Saving waits for the disk, which takes longer than most runs.
const SAVING_INTERVAL: Duration = Duration::from_secs(1);

#[derive(Clone, Debug, Serialize, Deserialize)]
struct Entry {
    /// Its build is an identity, which changes with the solver's files.
    key: Key,
    limit_milliseconds: u128,
    run: Run,
    /// 0.5.0 did not write this. No version uses the runs of another.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    measured: Option<judge::Run>,
}

#[derive(Debug, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
enum Line {
    Entry(Box<Entry>),
    /// `of` names all that the check depends on.
    Check {
        of: String,
        check: Check,
    },
    Results {
        of: String,
        results: CheckedResults,
    },
    Saved,
}

#[derive(Debug)]
pub(crate) struct SavedLog {
    pub(crate) runs: Arc<RunLog>,
    path: PathBuf,
    state: Mutex<State>,
}

#[derive(Debug)]
struct State {
    /// The saved runs of the builds that were not added yet.
    waiting: Vec<Entry>,
    /// The identity of each added build, by its name in the judge's log.
    identities: HashMap<String, String>,
    checks: HashMap<String, Check>,
    results: HashMap<String, CheckedResults>,
    unsaved_checks: Vec<Line>,
    saved_bytes: u64,
    saved_at: Instant,
}

impl State {
    fn take_in(&mut self, lines: Vec<Line>) {
        for line in lines {
            match line {
                Line::Entry(entry) => self.waiting.push(*entry),
                Line::Check { of, check } => drop(self.checks.insert(of, check)),
                Line::Results { of, results } => drop(self.results.insert(of, results)),
                Line::Saved => {}
            }
        }
    }
}

impl SavedLog {
    /// The log in `folder`, without the runs of the `stale` builds.
    pub(crate) fn open(folder: &Path, stale: &[&str]) -> Result<Self, RecordError> {
        let path = folder.join(RUNS);
        let lines = read_lines(&path, stale)?;

        let mut state = State {
            waiting: Vec::new(),
            identities: HashMap::new(),
            checks: HashMap::new(),
            results: HashMap::new(),
            unsaved_checks: Vec::new(),
            saved_bytes: json_lines::append(&path, 0, &lines)?,
            saved_at: Instant::now(),
        };
        state.take_in(lines);
        Ok(SavedLog { runs: Arc::new(RunLog::for_saving()), path, state: Mutex::new(state) })
    }

    /// Also uses the runs of the comparison in another folder.
    pub(crate) fn borrow_from(&self, folder: &Path, stale: &[&str]) -> Result<(), RecordError> {
        self.state.lock().take_in(read_lines(&folder.join(RUNS), stale)?);
        Ok(())
    }

    /// Gives the judge the saved runs of this build, and saves its new ones from now on.
    pub(crate) fn add_build(&self, prover: &dyn Prover, identity: &str) {
        let name = name_build(prover);
        let mut state = self.state.lock();

        for entry in state.waiting.extract_if(.., |it| it.key.build == identity) {
            if let Some(run) = entry.measured {
                self.runs.add_saved(Key { build: name.clone(), ..entry.key }, run);
            }
        }
        state.identities.insert(name, identity.to_owned());
    }

    pub(crate) fn find_check(&self, of: &str) -> Option<Check> {
        self.state.lock().checks.get(of).cloned()
    }

    /// `of` has the identities of the builds.
    pub(crate) fn add_check(&self, of: String, check: Check) {
        self.state.lock().unsaved_checks.push(Line::Check { of, check });
    }

    pub(crate) fn find_results(&self, of: &str) -> Option<CheckedResults> {
        self.state.lock().results.get(of).cloned()
    }

    pub(crate) fn add_results(&self, of: String, results: CheckedResults) {
        let mut state = self.state.lock();
        state.results.insert(of.clone(), results.clone());
        state.unsaved_checks.push(Line::Results { of, results });
    }

    pub(crate) fn save_if_due(&self) -> Result<(), RecordError> {
        let is_due = self.state.lock().saved_at.elapsed() > SAVING_INTERVAL;
        if is_due { self.save() } else { Ok(()) }
    }

    pub(crate) fn save(&self) -> Result<(), RecordError> {
        let mut state = self.state.lock();
        let make_line = |(key, run): (Key, judge::Run)| {
            Some(Line::Entry(Box::new(Entry {
                key: Key { build: state.identities.get(&key.build)?.clone(), ..key },
                limit_milliseconds: run.limit.as_millis(),
                run: Run::from(&run),
                measured: Some(run),
            })))
        };

        let mut lines: Vec<Line> =
            self.runs.take_unsaved().into_iter().filter_map(make_line).collect();
        lines.append(&mut state.unsaved_checks);
        if !lines.is_empty() {
            state.saved_bytes = json_lines::append(&self.path, state.saved_bytes, &lines)?;
        }
        state.saved_at = Instant::now();
        Ok(())
    }
}

fn read_lines(path: &Path, stale: &[&str]) -> Result<Vec<Line>, RecordError> {
    let (mut lines, _) = json_lines::read(path, "remove this file, and the queries run again")?;
    lines.retain(|line| match line {
        Line::Entry(entry) => !stale.contains(&entry.key.build.as_str()),
        Line::Check { of, .. } | Line::Results { of, .. } => {
            !stale.iter().any(|build| of.contains(build))
        }
        Line::Saved => false,
    });
    Ok(lines)
}
