//! The reader of the paths that users name: what a path is, and which runs, stores, folders of
//! defects and scripts it holds.
//!
//! It goes by the names of files, so it serves all formats, and leaves their contents to its users.

mod script_files;
mod scripts;

use std::path::{Path, PathBuf};
use std::{fs, io};

use anyhow::Context;

pub(crate) use script_files::{
    ScriptFile, holds_defects, script_files_of, script_files_with_candidates,
};
pub(crate) use scripts::{is_script, is_standard_input, scripts_at};

use crate::defects::hunt::outcome::names::{FINDING_JSON, FINDINGS, HUNT};
use crate::defects::store::views::{CLUSTERS, JSON, PROBABLE, RECORD, REPORT_JSON, SCRIPT};
use msf_support::storage::{names, version};

/// An example lies so deep below a store at most: `RUN/triage/clusters/NNN/witnesses/FILE`.
const DEEPEST_EXAMPLE: usize = 5;

pub(crate) const REPORT_PAGE: &str = "report.html";
/// What the page of every release has in its script.
pub(crate) const REPORT_MARK: &str = "window.reportErrors";

/// What a path is.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum PathKind {
    /// Anything but a folder. It may not exist.
    File,
    Run,
    /// It has a store or a list. Formats 1 and 2, and the triage in a run, have only the list.
    Triage,
    Hunt,
    Experiment,
    /// The folder of one defect, candidate or finding.
    Defect,
    /// Any other folder, such as a comparison, or one of scripts or of runs.
    Folder,
}

impl PathKind {
    pub(crate) fn of(path: &Path) -> Self {
        let has = |name: &str| path.join(name).is_file();
        if !path.is_dir() {
            PathKind::File
        } else if has(names::CONFIG) {
            PathKind::Run
        } else if has(HUNT) {
            PathKind::Hunt
        } else if has(names::STORE) || has(JSON) {
            PathKind::Triage
        } else if has(names::EXPERIMENT) {
            PathKind::Experiment
        } else if has(SCRIPT) && [REPORT_JSON, RECORD, FINDING_JSON].into_iter().any(has) {
            PathKind::Defect
        } else {
            PathKind::Folder
        }
    }
}

/// A run, triage, hunt, folder of a defect, or file.
#[derive(Clone, Debug)]
pub(crate) struct Part {
    pub(crate) kind: PathKind,
    pub(crate) path: PathBuf,
}

impl Part {
    /// The folders of its defects, and the scripts of fixed defects that fail again. The folder of
    /// a defect has scripts. A run's candidates, triages and hunt are left out.
    pub(crate) fn contents(&self) -> anyhow::Result<Vec<Part>> {
        if self.kind == PathKind::Defect {
            // Nobody has shown that these scripts have its cause.
            let probable = self.path.join(PROBABLE);
            let mut parts = parts_below(&self.path)?;
            parts.retain(|part| !part.path.starts_with(&probable));
            return Ok(parts);
        }

        let mut parts = Vec::new();
        for name in [CLUSTERS, names::DEFECTS, FINDINGS, names::RETURNED] {
            parts.extend(self.parts_in(name)?);
        }
        Ok(parts)
    }

    /// The hunt of a run, if it has one.
    pub(crate) fn hunt(&self) -> anyhow::Result<Vec<Part>> {
        self.parts_in(names::HUNT)
    }

    /// The triages in a run: `triage/`, and earlier ones that were moved aside.
    pub(crate) fn triages(&self) -> anyhow::Result<Vec<PathBuf>> {
        let mut folders = list(&self.path)?;
        folders.retain(|it| it.is_dir() && name_of(it).starts_with(names::TRIAGE));
        Ok(folders)
    }

    fn parts_in(&self, name: &str) -> anyhow::Result<Vec<Part>> {
        let folder = self.path.join(name);
        if folder.is_dir() { parts_at(&folder) } else { Ok(Vec::new()) }
    }
}

/// The path itself, or the results and scripts below an experiment or another folder, in the order
/// of their names. No part lies in another.
pub(crate) fn parts_at(path: &Path) -> anyhow::Result<Vec<Part>> {
    version::check(path)?;
    match PathKind::of(path) {
        PathKind::Experiment | PathKind::Folder => parts_below(path),
        kind => Ok(vec![Part { kind, path: path.to_owned() }]),
    }
}

fn parts_below(folder: &Path) -> anyhow::Result<Vec<Part>> {
    let mut parts = Vec::new();
    for entry in list(folder)?.iter().filter(|it| it.is_dir() || scripts::is_script(it)) {
        parts.extend(parts_at(entry)?);
    }
    Ok(parts)
}

/// The run or triage that a file is the record of; else the path itself.
pub(crate) fn whole_record(path: &Path) -> &Path {
    let is_record = [names::KNOWN, names::STORE, JSON].iter().any(|name| path.ends_with(name));
    let path = parent_of(path)
        .filter(|it| is_record && matches!(PathKind::of(it), PathKind::Run | PathKind::Triage))
        .unwrap_or(path);

    // The triage in a run is a view of the run's store.
    let is_view = path.ends_with(names::TRIAGE) && !has_store(path);
    parent_of(path).filter(|run| is_view && has_store(run)).unwrap_or(path)
}

fn parent_of(path: &Path) -> Option<&Path> {
    path.parent().map(|it| if it.as_os_str().is_empty() { Path::new(".") } else { it })
}

/// Whether a folder has our `page`. Every release has written `mark` into that, which tells it from
/// a user's file of the same name.
pub(crate) fn has_page(folder: &Path, page: &str, mark: &str) -> bool {
    let page = folder.join(page);
    // Reading a named pipe would wait forever.
    page.is_file() && fs::read_to_string(page).is_ok_and(|text| text.contains(mark))
}

pub(crate) fn has_store(folder: &Path) -> bool {
    folder.join(names::STORE).is_file()
}

/// The folder of the store that a defect's script or example comes from.
pub(crate) fn store_above(file: &Path) -> Option<&Path> {
    file.ancestors().take(DEEPEST_EXAMPLE + 1).find(|it| has_store(it))
}

/// The run or triage of `HOME/defects/NNN/FILE`.
pub(crate) fn home_of(file: &Path) -> Option<&Path> {
    file.ancestors().nth(3)
}

/// The last step of a path.
pub(crate) fn name_of(path: &Path) -> String {
    path.file_name().unwrap_or_default().to_string_lossy().into_owned()
}

/// All that is in a folder, in the order of the names.
pub(crate) fn entries(folder: &Path) -> io::Result<Vec<PathBuf>> {
    let paths = fs::read_dir(folder)?.map(|entry| Ok(entry?.path()));
    let mut paths = paths.collect::<io::Result<Vec<_>>>()?;
    paths.sort();
    Ok(paths)
}

/// The same, with an error that names the folder.
pub(crate) fn list(folder: &Path) -> anyhow::Result<Vec<PathBuf>> {
    entries(folder).with_context(|| format!("cannot read {}", folder.display()))
}

#[cfg(test)]
mod tests;
