//! The script files that a user means by a path: a script, a folder of scripts, or the candidates
//! and defects of a run.

use std::collections::HashMap;
use std::path::{Path, PathBuf};

use super::{has_store, list, name_of, scripts_at};
use crate::defects::hunt::outcome::names::{ASSIGNMENT, FINDINGS};
use crate::defects::store::views::{CLUSTERS, EXAMPLES, PROBABLE, SCRIPT};
use msf_smt::text::{log, uncompressed_name};
use msf_support::storage::names::{CANDIDATES, DEFECTS, PATTERN, REDUCED};
use msf_support::storage::version;

/// The folders of a run, of a triage and of a hunt that hold defects.
const OF_DEFECTS: &[&str] = &[DEFECTS, CLUSTERS, FINDINGS];
const WITH_CANDIDATES: &[&str] = &[DEFECTS, CLUSTERS, FINDINGS, CANDIDATES];

/// A script's file, and what else is known of it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct ScriptFile {
    /// Its name: the file's, or the number of the defect.
    pub(crate) name: String,
    pub(crate) path: PathBuf,
    /// Its reduced form, if it has been reduced.
    pub(crate) reduced: Option<PathBuf>,
    /// An assignment that is said to satisfy the smallest form, if a hunt has left one beside it.
    pub(crate) assignment: Option<PathBuf>,
}

impl ScriptFile {
    /// The script in a folder of its own, which gives it its name.
    fn in_folder(folder: &Path) -> ScriptFile {
        ScriptFile {
            name: name_of(folder),
            path: folder.join(SCRIPT),
            reduced: Some(folder.join(REDUCED)).filter(|it| it.is_file()),
            assignment: Some(folder.join(ASSIGNMENT)).filter(|it| it.is_file()),
        }
    }

    /// The script that is a file among others; that of a hunt's finding may have its assignment
    /// beside it.
    fn alone(path: &Path) -> ScriptFile {
        let is_of_finding = path.ends_with(SCRIPT) || path.ends_with(REDUCED);
        let assignment = Some(path.with_file_name(ASSIGNMENT))
            .filter(|beside| is_of_finding && beside.is_file());
        ScriptFile { name: stem_of(path), path: path.to_owned(), reduced: None, assignment }
    }

    /// The smallest form that there is.
    pub(crate) fn best(&self) -> PathBuf {
        self.reduced.clone().unwrap_or_else(|| self.path.clone())
    }
}

fn stem_of(file: &Path) -> String {
    if let Some((log, start)) = log::split_path(file) {
        return format!("{}:{start}", stem_of(log));
    }
    uncompressed_name(file).file_stem().unwrap_or_default().to_string_lossy().into_owned()
}

/// Whether this folder is a run directory, a triage or a hunt: of such a one only the defects and
/// candidates are read.
pub(crate) fn holds_defects(path: &Path) -> bool {
    is_result(path, WITH_CANDIDATES)
}

/// Whether it has a store or one of the folders `homes`. A new run has only the store.
fn is_result(path: &Path, homes: &[&str]) -> bool {
    has_store(path) || homes.iter().any(|name| path.join(name).is_dir())
}

/// The script files at these paths: a script itself (`-` is standard input), the scripts below a
/// folder, or the defects of a run, triage or hunt. Those that would have one name are called by
/// their paths.
pub(crate) fn script_files_of(paths: &[impl AsRef<Path>]) -> anyhow::Result<Vec<ScriptFile>> {
    gather(paths, OF_DEFECTS)
}

/// The same, with the candidates of runs.
pub(crate) fn script_files_with_candidates(paths: &[PathBuf]) -> anyhow::Result<Vec<ScriptFile>> {
    gather(paths, WITH_CANDIDATES)
}

fn gather(paths: &[impl AsRef<Path>], homes: &[&str]) -> anyhow::Result<Vec<ScriptFile>> {
    let mut found = Vec::new();
    for path in paths {
        found.extend(script_files_in(path.as_ref(), homes)?);
    }

    let mut times: HashMap<String, usize> = HashMap::new();
    for script_file in &found {
        *times.entry(script_file.name.clone()).or_default() += 1;
    }
    for script_file in found.iter_mut().filter(|script_file| times[&script_file.name] > 1) {
        script_file.name = script_file.path.display().to_string();
    }
    Ok(found)
}

fn script_files_in(path: &Path, homes: &[&str]) -> anyhow::Result<Vec<ScriptFile>> {
    version::check(path)?;
    if !is_result(path, homes) {
        let files = scripts_at(path)?;
        return Ok(files.iter().filter_map(|file| script_file_of(file, path)).collect());
    }

    let mut folders = Vec::new();
    for home in homes.iter().map(|name| path.join(name)).filter(|it| it.is_dir()) {
        folders.extend(list(&home)?.into_iter().filter(|it| it.join(SCRIPT).is_file()));
    }
    Ok(folders.iter().map(|folder| ScriptFile::in_folder(folder)).collect())
}

/// What a script at the path `named` stands for; `None` if it belongs to another one.
fn script_file_of(file: &Path, named: &Path) -> Option<ScriptFile> {
    let Some(folder) = file.parent().filter(|_| file != named) else {
        return Some(ScriptFile::alone(file));
    };
    if file.ends_with(SCRIPT) {
        let name = if folder == named { stem_of(file) } else { name_of(folder) };
        return Some(ScriptFile { name, ..ScriptFile::in_folder(folder) });
    }

    // A defect's other scripts count only if their folder is named.
    let is_example = folder != named
        && (folder.ends_with(EXAMPLES) || folder.ends_with(PROBABLE))
        && folder.with_file_name(SCRIPT).is_file();
    (!is_example && !is_companion(file)).then(|| ScriptFile::alone(file))
}

/// Whether the script belongs to another one beside it: its reduced form, its pattern, an
/// assignment, or its nearest relative that is quick.
fn is_companion(path: &Path) -> bool {
    let other = match name_of(path).as_str() {
        REDUCED | PATTERN | ASSIGNMENT => Some(SCRIPT.to_owned()),
        name => name.strip_suffix(".nearest.smt2").map(|stem| format!("{stem}.smt2")),
    };
    other.is_some_and(|other| path.with_file_name(other).is_file())
}
