//! The causes that a user means by `--known PATH`: all that a run or triage has met, or those of scripts.

use std::path::{Path, PathBuf};

use super::input::parsed;
use super::instances::{is_script, sorted};
use super::patterns::{lessons_in, script_in};
use super::recorded::recorded;
use crate::defects::views::{CLUSTERS, JSON};
use crate::defects::{Fact, Found, Reduced, Setting, Store, Stored, import};
use crate::hunt::outcome::names::HUNT;
use crate::record::{INSTANCE, RunDirectory, names};
use crate::smtlib::script::Script;

/// Adds what is known at a path to a store.
///
/// # Errors
/// A path that cannot be read, or a damaged record.
pub(super) fn add_known(store: &mut Store, path: &Path) -> anyhow::Result<()> {
    let path = whole_record(path);
    let has = |name: &str| path.join(name).exists();
    if RunDirectory::is_begun(path) {
        import::as_known(store, &import::of_run(path, &Setting::of_run(&recorded(path)?.0))?, path);
        let is_triage = |it: &&PathBuf| {
            it.is_dir() && it.file_name().is_some_and(|it| it.to_string_lossy().starts_with(names::TRIAGE))
        };
        for triage in sorted(path)?.iter().filter(is_triage) {
            Store::read(triage)?.inspect(|other| import::as_known(store, other, path));
        }
    } else if has(names::STORE) {
        Store::read(path)?.inspect(|other| import::as_known(store, other, path));
    } else if path.is_dir() {
        // A hunt's scripts are not slow, and the other folders of an older triage have quick relatives too.
        let is_wanted = |it: &Path| it.is_dir() || is_script(it);
        // The script that a defect was found in may have a second cause.
        let is_wanted = |it: &Path| is_wanted(it) && !(it.ends_with(INSTANCE) && has(names::REDUCED));
        for below in
            sorted(path)?.iter().filter(|it| is_wanted(it) && !has(HUNT) && (!has(JSON) || it.ends_with(CLUSTERS)))
        {
            add_known(store, below)?;
        }
    } else if let Some(lessons) = lessons_in(path)? {
        for core in lessons.iter().filter_map(|lesson| lesson.core.as_ref()) {
            add_script(store, path, parsed(path, core)?, true);
        }
    } else if let Some(script) = script_in(path) {
        add_script(store, path, script, path.ends_with(names::REDUCED));
    }
    Ok(())
}

/// The run or triage that a file is the record of; else the path itself.
pub(super) fn whole_record(path: &Path) -> &Path {
    let is_record = [names::KNOWN, names::STORE, JSON].iter().any(|name| path.ends_with(name));
    let folder = path.parent().map(|folder| if folder.as_os_str().is_empty() { Path::new(".") } else { folder });
    let has_results =
        |folder: &&Path| [names::CONFIG, names::STORE, JSON].iter().any(|name| folder.join(name).is_file());
    let path = folder.filter(|_| is_record).filter(has_results).unwrap_or(path);
    // The triage in a run is a view of the run's store.
    let is_view = path.ends_with(names::TRIAGE) && !path.join(names::STORE).exists();
    path.parent().filter(|run| is_view && run.join(names::STORE).is_file()).unwrap_or(path)
}

fn add_script(store: &mut Store, file: &Path, script: Script, is_reduced: bool) {
    let name = file.display().to_string();
    let id = store.add(Found { name, script: Stored(script.clone()), is_known: true, ..Found::default() });
    if is_reduced {
        store.note(id, Fact::Reduced(Box::new(Reduced::imported(script))));
    }
}
