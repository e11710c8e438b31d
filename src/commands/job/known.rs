//! The causes that a user means by `--known PATH`: all that a run or triage has met, or those of
//! scripts.

use std::path::Path;

use super::input::parsed;
use super::patterns::KnownFile;
use super::recorded::{read_standing, read_store};
use crate::defects::identity::name_release;
use crate::defects::reports::growth::PROGRAM;
use crate::defects::results::{Part, PathKind, parts_at, whole_record};
use crate::defects::store::import::{Scope, Standing};
use crate::defects::store::views::SCRIPT;
use crate::defects::store::{Store, import};
use msf_support::storage::names::REDUCED;

/// Adds what is known at a path to the store of a run or triage whose target is this `build`.
pub(super) fn add_known(
    store: &mut Store,
    path: &Path,
    scope: Scope,
    build: Option<&str>,
) -> anyhow::Result<()> {
    let path = whole_record(path);
    if path.is_dir() {
        add_parts(store, &parts_at(path)?, scope, build)
    } else {
        add_file(store, path)
    }
}

fn add_parts(
    store: &mut Store,
    parts: &[Part],
    scope: Scope,
    build: Option<&str>,
) -> anyhow::Result<()> {
    for part @ Part { kind, path } in parts {
        match kind {
            PathKind::Run => {
                let standing = read_standing(path, build)?;
                import::as_known(store, &read_store(path)?, path, scope, &standing);

                // A triage with a store of its own has its own numbers, and may have another build.
                for triage in part.triages()? {
                    if let Some(other) = Store::read(&triage)? {
                        let is_other_build = standing.is_other_build;
                        let standing = Standing { is_other_build, ..assess_triage(&other) };
                        import::as_known(store, &other, path, scope, &standing);
                    }
                }
            }
            // A hunt's scripts are not slow.
            PathKind::Hunt => {}
            // The script that a defect was found in may have a second cause.
            PathKind::File if path.ends_with(SCRIPT) && path.with_file_name(REDUCED).exists() => {}
            PathKind::File => add_file(store, path)?,
            _ => match Store::read(path)? {
                Some(other) => import::as_known(store, &other, path, scope, &assess_triage(&other)),
                None => add_parts(store, &part.contents()?, scope, build)?,
            },
        }
    }
    Ok(())
}

/// A triage from before format 9 names only a build that is a release.
fn assess_triage(store: &Store) -> Standing {
    let release = || name_release(&store.setting().conditions.target);
    Standing { build: store.build().map(str::to_owned).or_else(release), ..Standing::default() }
}

fn add_file(store: &mut Store, file: &Path) -> anyhow::Result<()> {
    match KnownFile::read(file)? {
        KnownFile::Lessons(lessons) => {
            for core in lessons.iter().filter_map(|lesson| lesson.core.as_ref()) {
                import::known_script(store, file, parsed(file, core)?, true);
            }
        }
        KnownFile::Script(script) => {
            // That of a growth defect is large, and its template is found again.
            let is_reduced = file.ends_with(REDUCED) && !file.with_file_name(PROGRAM).exists();
            import::known_script(store, file, *script, is_reduced);
        }
        KnownFile::Patterns => {}
    }
    Ok(())
}
