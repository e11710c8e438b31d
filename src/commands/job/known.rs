//! The causes that a user means by `--known PATH`: all that a run or triage has met, or those of
//! scripts.

use std::path::{Path, PathBuf};

use super::folders::{Results, entries, is_run_or_triage};
use super::input::parsed;
use super::instances::sorted;
use super::patterns::{lessons_in, script_in};
use super::recorded::recorded;
use crate::defects::store::import::Scope;
use crate::defects::store::views::INSTANCE;
use crate::defects::store::views::{CLUSTERS, JSON};
use crate::defects::store::{Store, import};
use crate::support::storage::names;

/// Adds what is known at a path to a store.
///
/// # Errors
/// A path that cannot be read, or a damaged record.
pub(super) fn add_known(store: &mut Store, path: &Path, scope: Scope) -> anyhow::Result<()> {
    let path = whole_record(path);
    if Results::Run.are_in(path) {
        import::as_known(
            store,
            &import::of_run(path, &recorded(path)?.0.store_setting())?,
            path,
            scope,
        );
        let is_triage = |it: &&PathBuf| {
            it.is_dir()
                && it.file_name().is_some_and(|it| it.to_string_lossy().starts_with(names::TRIAGE))
        };
        for triage in sorted(path)?.iter().filter(is_triage) {
            Store::read(triage)?.inspect(|other| import::as_known(store, other, path, scope));
        }
    } else if Results::Store.are_in(path) {
        Store::read(path)?.inspect(|other| import::as_known(store, other, path, scope));
    } else if path.is_dir() {
        // A hunt's scripts are not slow, and the other folders of an older triage have quick
        // relatives too.
        let only: Option<&[&str]> = if Results::Hunt.are_in(path) {
            Some(&[])
        } else {
            Results::Triage.are_in(path).then_some(&[CLUSTERS])
        };
        // The script that a defect was found in may have a second cause.
        let is_reduced = path.join(names::REDUCED).exists();
        for below in
            entries(path, only)?.iter().filter(|it| !(is_reduced && it.ends_with(INSTANCE)))
        {
            add_known(store, below, scope)?;
        }
    } else if let Some(lessons) = lessons_in(path)? {
        for core in lessons.iter().filter_map(|lesson| lesson.core.as_ref()) {
            import::known_script(store, path, parsed(path, core)?, true);
        }
    } else if let Some(script) = script_in(path) {
        import::known_script(store, path, script, path.ends_with(names::REDUCED));
    }
    Ok(())
}

/// The run or triage that a file is the record of; else the path itself.
pub(super) fn whole_record(path: &Path) -> &Path {
    let is_record = [names::KNOWN, names::STORE, JSON].iter().any(|name| path.ends_with(name));
    let folder = path
        .parent()
        .map(|folder| if folder.as_os_str().is_empty() { Path::new(".") } else { folder });
    let path =
        folder.filter(|_| is_record).filter(|folder| is_run_or_triage(folder)).unwrap_or(path);
    // The triage in a run is a view of the run's store.
    let is_view = path.ends_with(names::TRIAGE) && !path.join(names::STORE).exists();
    path.parent().filter(|run| is_view && Results::Store.are_in(run)).unwrap_or(path)
}
