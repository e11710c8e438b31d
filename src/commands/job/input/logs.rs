//! Reads single scripts of users' logs.

use std::collections::VecDeque;
use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::time::SystemTime;

use anyhow::bail;
use parking_lot::Mutex;

use super::read_unchanged;
use crate::defects::results::ScriptFile;
use msf_smt::text::log::{self, Entry, Position};

/// Logs that stay in memory. Reading a log for each of its scripts would take quadratic time, and
/// all logs together may be larger than the memory.
const MOST_KEPT: usize = 4;

static KEPT: Mutex<VecDeque<Arc<Log>>> = Mutex::new(VecDeque::new());

struct Log {
    path: PathBuf,
    modified: Option<SystemTime>,
    text: String,
    /// Empty if the file is one script.
    entries: Vec<Entry>,
}

fn load(path: &Path) -> anyhow::Result<Arc<Log>> {
    let modified = path.metadata().and_then(|it| it.modified()).ok();
    let mut kept = KEPT.lock();
    if let Some(log) = kept.iter().find(|it| it.path == path && it.modified == modified) {
        return Ok(Arc::clone(log));
    }

    let text = read_unchanged(path)?;
    let log = Arc::new(Log { path: path.to_owned(), modified, entries: log::split(&text), text });
    if !log.entries.is_empty() {
        kept.truncate(MOST_KEPT - 1);
        kept.push_front(Arc::clone(&log));
    }
    Ok(log)
}

pub(super) fn read_entry(path: &Path, start: Position) -> anyhow::Result<String> {
    let log = load(path)?;
    let before = log.entries.partition_point(|it| it.start <= start).saturating_sub(1);
    let name = path.display();

    match log.entries.get(before) {
        Some(entry) if entry.start == start => Ok(log.text[entry.bytes.clone()].to_owned()),
        Some(entry) => {
            bail!("no script begins at {name}:{start}; one does at {name}:{}", entry.start)
        }
        None => bail!("{name} is one script, and no log of several: name it without :{start}"),
    }
}

/// The entries of a file that is a log. The job that reads a file reports it if that fails.
fn list_entries(file: &Path) -> Vec<Entry> {
    if log::split_path(file).is_some() {
        return Vec::new();
    }
    load(file).map_or_default(|it| it.entries.clone())
}

/// The paths of a log's scripts, or else the file itself.
pub(crate) fn split_file(file: PathBuf) -> Vec<PathBuf> {
    let entries = list_entries(&file);
    if entries.is_empty() {
        vec![file]
    } else {
        entries.iter().map(|it| it.path_in(&file)).collect()
    }
}

/// The same for a [`ScriptFile`]. We write no logs, so the script of a defect stays as it is.
pub(crate) fn split_script_file(script_file: ScriptFile) -> Vec<ScriptFile> {
    let entries =
        if script_file.reduced.is_some() { Vec::new() } else { list_entries(&script_file.path) };
    if entries.is_empty() {
        return vec![script_file];
    }

    let of_entry = |entry: &Entry| ScriptFile {
        name: format!("{}:{}", script_file.name, entry.start),
        path: entry.path_in(&script_file.path),
        reduced: None,
        assignment: None,
    };
    entries.iter().map(of_entry).collect()
}
