//! Where results go, and what is read there: told apart before anything runs.

use std::ffi::OsStr;
use std::fs;
use std::os::unix::fs::MetadataExt;
use std::path::{Path, PathBuf, absolute};

use anyhow::ensure;

use crate::defects::results::{has_page, is_script, is_standard_input, scripts_at};
use msf_smt::text::list_included;
use msf_smt::text::log::find_origin;
use msf_support::failure::NotWritten;
use msf_support::storage::file::is_unfinished;

/// Whether both are the same file or folder, by whatever names; not so if one does not exist.
pub(crate) fn is_same(one: &Path, other: &Path) -> bool {
    let identify = |path: &Path| path.metadata().ok().map(|it| (it.dev(), it.ino()));
    identify(one).is_some_and(|one| identify(other) == Some(one))
}

/// Whether `path`, which need not exist, is `folder` or lies in it.
pub(crate) fn is_within(path: &Path, folder: &Path) -> bool {
    let (Ok(path), Ok(folder)) = (absolute(path), folder.canonicalize()) else { return false };
    let there = path.ancestors().find_map(|part| part.canonicalize().ok());
    there.is_some_and(|there| there.starts_with(folder))
}

/// Refuses a file for results that the command also reads: one of the `inputs`, a script in one
/// of them, or a file that one includes. `option` has named it.
pub(crate) fn check_not_input(option: &str, out: &Path, inputs: &[PathBuf]) -> anyhow::Result<()> {
    for input in inputs.iter().filter(|_| out.is_file()) {
        let file =
            if is_standard_input(input) { Path::new("/dev/stdin") } else { find_origin(input).0 };
        let is_included = || {
            let scripts = if file.is_dir() {
                scripts_at(file).unwrap_or_default()
            } else {
                vec![file.into()]
            };
            let files = scripts.iter().filter(|it| it.is_file());
            files.flat_map(|it| list_included(it)).any(|it| is_same(out, &it))
        };
        let is_read =
            is_same(out, file) || (is_script(out) && is_within(out, file)) || is_included();
        ensure!(
            !is_read,
            "--{option} {} is also an input, and would replace it: choose another file",
            out.display()
        );
    }
    Ok(())
}

/// Refuses a folder for a result, which is `what`, unless it `has_earlier` one, or only what a kill
/// has left at the start of one.
pub(crate) fn check_folder(
    out: &Path,
    what: &str,
    has_earlier: bool,
    is_left: impl Fn(&OsStr) -> bool,
) -> anyhow::Result<()> {
    let mut entries = fs::read_dir(out).into_iter().flatten().flatten();
    ensure!(
        has_earlier || !out.is_file() && entries.all(|it| is_left(&it.file_name())),
        "{} is not empty and does not hold {what}: choose a new folder for --out",
        out.display()
    );
    Ok(())
}

/// The same for a result whose first file is `page`, which has `mark`.
pub(crate) fn check_folder_of_page(
    out: &Path,
    what: &str,
    page: &str,
    mark: &str,
) -> anyhow::Result<()> {
    check_folder(out, what, has_page(out, page, mark), |name| is_unfinished(name, page))
}

/// The first of `STEM-001`, `STEM-002`, … that does not exist.
pub(crate) fn first_free(stem: &str) -> PathBuf {
    let mut paths = (1..=u32::MAX).map(|number| PathBuf::from(format!("{stem}-{number:03}")));
    paths.find(|path| !path.exists()).unwrap_or_else(|| stem.into())
}

/// A folder for results has files already: a usage error.
#[derive(Debug, thiserror::Error)]
#[error("{} is not empty: choose a new folder for --out", .0.display())]
pub(super) struct NotEmpty(PathBuf);

/// Makes a new folder for results.
///
/// # Errors
/// A folder that has files already, so that nothing is ever overwritten, or that cannot be made.
pub(crate) fn new_folder(path: &Path) -> anyhow::Result<()> {
    let failed = |source| NotWritten { path: path.to_owned(), source };
    fs::create_dir_all(path).map_err(failed)?;
    if fs::read_dir(path).map_err(failed)?.next().is_some() {
        return Err(NotEmpty(path.to_owned()).into());
    }
    Ok(())
}

/// Names that are tried before one is taken that is not free: more than anybody leaves lying about.
const MOST_NAMES: u32 = 1000;

/// The first path that does not exist of `path` with the extensions `KIND.smt2`, `KIND-2.smt2`, …
pub(crate) fn free_name(path: &Path, kind: &str) -> std::path::PathBuf {
    let name = |number: u32| match number {
        1 => path.with_extension(format!("{kind}.smt2")),
        _ => path.with_extension(format!("{kind}-{number}.smt2")),
    };
    (1..MOST_NAMES).map(name).find(|path| !path.exists()).unwrap_or_else(|| name(1))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn places_are_the_same_or_within_by_whatever_names() {
        let scratch = tempfile::tempdir().expect("a folder");
        let inside = scratch.path().join("in");
        fs::create_dir(&inside).expect("a folder");
        assert!(
            is_same(&inside, &scratch.path().join("in/../in")) && !is_same(&inside, scratch.path())
        );
        assert!(is_within(&inside, &inside) && is_within(&inside.join("new/deeper"), &inside));
        assert!(
            !is_within(scratch.path(), &inside)
                && !is_within(&scratch.path().join("inner"), &inside)
        );
    }

    #[test]
    fn a_free_name_is_of_no_file() {
        let scratch = tempfile::tempdir().expect("a folder");
        let file = scratch.path().join("small.smt2");
        let first = free_name(&file, "unsure");
        assert!(first.ends_with("small.unsure.smt2"));
        fs::write(&first, "").expect("a file");
        assert!(free_name(&file, "unsure").ends_with("small.unsure-2.smt2"));
    }
}
