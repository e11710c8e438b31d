//! Every run of a comparison. None is made twice, so a comparison resumes by starting again, and a
//! solver that has not changed costs nothing.

use std::collections::HashMap;
use std::path::{Path, PathBuf};
use std::sync::{Mutex, MutexGuard, PoisonError};
use std::time::{Duration, Instant};

use serde::{Deserialize, Serialize};

use super::run::Run;
use crate::support::storage::{RecordError, json_lines};

pub(crate) const RUNS: &str = "runs.jsonl";
/// Saving waits for the disk, which takes longer than most runs.
const SAVING_INTERVAL: Duration = Duration::from_secs(1);

#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub(super) struct Key {
    /// The digest of the query.
    pub(super) query: String,
    pub(super) build: String,
    pub(super) form: String,
}

#[derive(Clone, Debug, Serialize, Deserialize)]
struct Entry {
    key: Key,
    limit_milliseconds: u128,
    run: Run,
}

#[derive(Debug, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
enum Line {
    Entry(Entry),
    Saved,
}

#[derive(Debug)]
pub(crate) struct RunLog {
    path: PathBuf,
    state: Mutex<State>,
}

#[derive(Debug)]
struct State {
    entries: HashMap<Key, Vec<Entry>>,
    unsaved: Vec<Line>,
    saved_bytes: u64,
    saved_at: Instant,
}

impl State {
    fn insert(&mut self, entry: Entry) {
        self.entries.entry(entry.key.clone()).or_default().push(entry);
    }
}

impl RunLog {
    /// The log in `folder`, without the runs of the `stale` builds.
    pub(crate) fn open(folder: &Path, stale: &[&str]) -> Result<Self, RecordError> {
        let path = folder.join(RUNS);
        let mut kept = read_entries(&path, stale)?;
        let lines: Vec<Line> = kept.iter().cloned().map(Line::Entry).collect();

        let mut state = State {
            entries: HashMap::new(),
            unsaved: Vec::new(),
            saved_bytes: json_lines::append(&path, 0, &lines)?,
            saved_at: Instant::now(),
        };
        kept.drain(..).for_each(|entry| state.insert(entry));
        Ok(RunLog { path, state: Mutex::new(state) })
    }

    /// Also uses the runs of the comparison in another folder.
    pub(crate) fn borrow_from(&self, folder: &Path, stale: &[&str]) -> Result<(), RecordError> {
        for entry in read_entries(&folder.join(RUNS), stale)? {
            self.lock().insert(entry);
        }
        Ok(())
    }

    /// A run that had this limit, or did not need it.
    pub(super) fn find(&self, key: &Key, limit: Duration) -> Option<Run> {
        let fits = |entry: &&Entry| {
            entry.limit_milliseconds == limit.as_millis()
                || (!entry.run.has_run_out() && entry.run.seconds() <= limit.as_secs_f64())
        };
        self.lock().entries.get(key)?.iter().find(fits).map(|entry| entry.run.clone())
    }

    pub(super) fn add(&self, key: Key, limit: Duration, run: Run) -> Result<(), RecordError> {
        let entry = Entry { key, limit_milliseconds: limit.as_millis(), run };
        let is_due = {
            let mut state = self.lock();
            state.unsaved.push(Line::Entry(entry.clone()));
            state.insert(entry);
            state.saved_at.elapsed() > SAVING_INTERVAL
        };
        if is_due { self.save() } else { Ok(()) }
    }

    pub(crate) fn save(&self) -> Result<(), RecordError> {
        let mut state = self.lock();
        if !state.unsaved.is_empty() {
            state.saved_bytes = json_lines::append(&self.path, state.saved_bytes, &state.unsaved)?;
            state.unsaved.clear();
        }
        state.saved_at = Instant::now();
        Ok(())
    }

    fn lock(&self) -> MutexGuard<'_, State> {
        self.state.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

fn read_entries(path: &Path, stale: &[&str]) -> Result<Vec<Entry>, RecordError> {
    let (lines, _) = json_lines::read(path, "remove this file, and the queries run again")?;
    let entries = lines.into_iter().filter_map(|line| match line {
        Line::Entry(entry) if !stale.contains(&entry.key.build.as_str()) => Some(entry),
        _ => None,
    });
    Ok(entries.collect())
}
