//! The files of scripts at a path.

use std::fs;
use std::path::{Path, PathBuf};

use anyhow::Context;

use super::{PathKind, REPORT_MARK, REPORT_PAGE, has_page, holds_defects, list};
use crate::defects::store::views::SCRIPT;
use msf_smt::text::{log, uncompressed_name};
use msf_support::note;
use msf_support::number::counted;
use msf_support::storage::{names, version};

/// Whether a path means standard input.
pub(crate) fn is_standard_input(file: &Path) -> bool {
    file.as_os_str() == "-"
}

/// The files that a user means by a path, in the order of their names: the file itself, whatever
/// its name is (`-` is standard input), or all scripts below a folder. Other files there are
/// counted aloud.
pub(crate) fn scripts_at(path: &Path) -> anyhow::Result<Vec<PathBuf>> {
    let unreadable = || format!("cannot read {}", path.display());
    let (file, _) = log::find_origin(path);
    if is_standard_input(file) || !fs::metadata(file).with_context(unreadable)?.is_dir() {
        return Ok(vec![path.to_owned()]);
    }

    let (scripts, mut skipped): (Vec<_>, Vec<_>) = files_below(path)?
        .into_iter()
        .filter(|file| !file.to_string_lossy().ends_with(".expected.out"))
        .partition(|file| is_script(file));
    // A hidden file, such as `.gitkeep`, was never meant as a script.
    skipped
        .retain(|file| !file.file_name().is_some_and(|it| it.as_encoded_bytes().starts_with(b".")));
    if let Some(first) = skipped.first() {
        note::once(&format!(
            "{}: {} skipped, such as {}: scripts end in .smt2 or .smt, optionally followed by \
             .gz, .xz or .zst",
            path.display(),
            counted(skipped.len(), "file"),
            first.trim_prefix(path).display()
        ));
    }
    Ok(scripts)
}

/// Of our own results, only the scripts.
fn files_below(folder: &Path) -> anyhow::Result<Vec<PathBuf>> {
    version::check(folder)?;
    let mut files = Vec::new();
    for entry in list(folder)? {
        files.extend(if entry.is_dir() { files_below(&entry)? } else { vec![entry] });
    }

    let is_result = PathKind::of(folder) != PathKind::Folder
        || holds_defects(folder)
        || [SCRIPT, names::COMPARISON].iter().any(|name| folder.join(name).is_file())
        || has_page(folder, REPORT_PAGE, REPORT_MARK);
    files.retain(|file| !is_result || is_script(file));
    Ok(files)
}

/// Whether a file in a folder has the name of a script. macOS keeps a file's attributes in
/// `._NAME`.
pub(crate) fn is_script(file: &Path) -> bool {
    uncompressed_name(file)
        .extension()
        .is_some_and(|it| ["smt2", "smt"].iter().any(|end| it.eq_ignore_ascii_case(end)))
        && !file.file_name().is_some_and(|name| name.as_encoded_bytes().starts_with(b"._"))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_our_own_report_hides_the_files_beside_it() {
        let folder = tempfile::tempdir().expect("a folder");
        fs::write(folder.path().join("query.txt"), "(check-sat)").expect("a file");

        for (page, count) in [("<p>A user's page", 2), (REPORT_MARK, 0)] {
            fs::write(folder.path().join(REPORT_PAGE), page).expect("a file");
            assert_eq!(files_below(folder.path()).expect("readable").len(), count, "{page}");
        }
    }
}
