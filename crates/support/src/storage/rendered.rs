//! Folders whose files are made from a record again and again. Files that users put beside them
//! stay, or are set aside, but are never deleted.

use std::collections::BTreeMap;
use std::fs;
use std::path::{Path, PathBuf};

use super::error::RecordError;
use super::file::{is_unfinished, write_atomically};
use super::version;
use crate::note;

/// The folder for what is in our way, but may be the user's.
const SET_ASIDE: &str = "set-aside";

/// Writes the files that differ, by their names below `folder`. Removes those `optional` files
/// that are not among them. In an optional folder, `is_ours` tells our files by their names.
pub fn write(
    folder: &Path,
    files: &BTreeMap<String, String>,
    optional: &[&str],
    is_ours: &dyn Fn(&str) -> bool,
) -> Result<(), RecordError> {
    for (name, text) in files {
        write_if_changed(&folder.join(name), text.as_bytes())?;
    }

    for &name in optional.iter().filter(|&&name| !files.contains_key(name)) {
        let path = folder.join(name);
        if path.is_file() {
            fs::remove_file(&path).map_err(RecordError::write(&path))?;
        } else if path.is_dir() {
            let is_current = |file: &str| files.contains_key(&format!("{name}/{file}"));
            prune(&path, &is_current, is_ours)?;
            // This fails unless the folder is empty.
            fs::remove_dir(&path).ok();
        }
    }
    Ok(())
}

/// Removes our files in `folder` that are not current. Any other script would be read as one of
/// ours, so it is set aside.
pub fn prune(
    folder: &Path,
    is_current: &dyn Fn(&str) -> bool,
    is_ours: &dyn Fn(&str) -> bool,
) -> Result<(), RecordError> {
    for (name, path) in list(folder).filter(|(name, _)| !is_current(name)) {
        if is_own_file(&path, is_ours) {
            fs::remove_file(&path).map_err(RecordError::write(&path))?;
        } else if Path::new(&name).extension().is_some_and(|it| it == "smt2") {
            move_aside(&path)?;
        }
    }
    Ok(())
}

/// Frees the name of a numbered folder, such as `clusters/003`. If `is_ours` knows the names of all
/// that is in it, it is removed, and otherwise set aside as a whole.
pub fn give_up(folder: &Path, is_ours: &dyn Fn(&str) -> bool) -> Result<(), RecordError> {
    if !is_all_ours(folder, is_ours) {
        return move_aside(folder);
    }
    fs::remove_dir_all(folder).map_err(RecordError::write(folder))
}

/// Whether `folder` is one, and `is_ours` knows the name of each file and folder below it.
pub fn is_all_ours(folder: &Path, is_ours: &dyn Fn(&str) -> bool) -> bool {
    let is_own = |(name, path): (String, PathBuf)| {
        is_own_file(&path, is_ours) || (is_ours(&name) && is_all_ours(&path, is_ours))
    };
    folder.is_dir() && !folder.is_symlink() && list(folder).all(is_own)
}

/// Whether this is a plain file with a name of ours, or was to become one.
fn is_own_file(path: &Path, is_ours: &dyn Fn(&str) -> bool) -> bool {
    let name = path.file_name().unwrap_or_default();
    let text = name.to_string_lossy();
    let intended = text.trim_prefix('.').rsplit_once('.').unwrap_or_default().0;

    let has_our_name = is_ours(&text) || (is_unfinished(name, intended) && is_ours(intended));
    has_our_name && path.is_file() && !path.is_symlink()
}

/// The names and paths in a folder, which need not exist.
pub fn list(folder: &Path) -> impl Iterator<Item = (String, PathBuf)> + use<> {
    let entries = fs::read_dir(folder).into_iter().flatten().flatten();
    entries.map(|entry| (entry.file_name().to_string_lossy().into_owned(), entry.path()))
}

/// Moves `A/B/NAME` to `A/set-aside/B-N/NAME`, with the first `N` that is free for it.
fn move_aside(path: &Path) -> Result<(), RecordError> {
    let name = path.file_name().unwrap_or_default();
    let parent = path.parent().unwrap_or(path);
    let kind = parent.file_name().unwrap_or_default().to_string_lossy();

    let home = parent.with_file_name(SET_ASIDE);
    let mut numbered = (1..u32::MAX).map(|number| home.join(format!("{kind}-{number}")));
    let aside = numbered.find(|it| it.join(name).symlink_metadata().is_err()).unwrap_or_default();
    fs::create_dir_all(&aside)
        .and_then(|()| fs::rename(path, aside.join(name)))
        .map_err(RecordError::write(&aside))?;

    note::once(&format!(
        "{} had files that may be yours in our way; they are now in {}",
        parent.display(),
        aside.display()
    ));
    Ok(())
}

pub fn write_if_changed(path: &Path, content: &[u8]) -> Result<(), RecordError> {
    if fs::read(path).is_ok_and(|there| there == content) {
        return Ok(());
    }
    if let Some(folder) = path.parent().filter(|folder| !folder.is_dir()) {
        fs::create_dir_all(folder).map_err(RecordError::write(folder))?;
    }
    write_atomically(path, content)
}

/// Moves these entries of a folder to the first free `FOLDER-N`, and returns that.
pub fn set_aside(folder: &Path, names: &[&str]) -> Result<PathBuf, RecordError> {
    set_aside_as(folder, names, folder)
}

/// The same, to the first free `PLACE-N`.
pub fn set_aside_as(folder: &Path, names: &[&str], place: &Path) -> Result<PathBuf, RecordError> {
    let name = place.file_name().unwrap_or_default().to_string_lossy();
    let mut numbered = (1..u32::MAX).map(|number| place.with_file_name(format!("{name}-{number}")));
    let aside = numbered.find(|path| !path.exists()).unwrap_or_default();
    fs::create_dir(&aside).map_err(RecordError::write(&aside))?;
    version::stamp(&aside)?;
    for name in names.iter().filter(|name| folder.join(name).exists()) {
        fs::rename(folder.join(name), aside.join(name)).map_err(RecordError::write(&aside))?;
    }
    Ok(aside)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn is_ours(name: &str) -> bool {
        name.starts_with("our")
    }

    fn folder_with(files: &[&str]) -> tempfile::TempDir {
        let root = tempfile::tempdir().unwrap();
        for file in files {
            write_if_changed(&root.path().join(file), b"").unwrap();
        }
        root
    }

    #[test]
    fn only_our_files_leave_an_optional_folder_for_good() {
        let root = folder_with(&["more/ours.smt2", "more/mine.smt2", "more/note", "none/ours"]);
        let root = root.path();
        write(root, &BTreeMap::new(), &["more", "none"], &is_ours).unwrap();

        let left: Vec<String> = list(&root.join("more")).map(|(name, _)| name).collect();
        assert_eq!(left, ["note"]);
        assert!(root.join("set-aside/more-1/mine.smt2").is_file());
        assert!(!root.join("none").exists());
    }

    #[test]
    fn a_folder_with_another_file_is_set_aside_each_time() {
        let root = folder_with(&["all/1/ours", "all/1/.ours.a1B2c3", "all/1/our-folder/ours"]);
        let folder = root.path().join("all/1");
        give_up(&folder, &is_ours).unwrap();
        assert!(!folder.exists() && !root.path().join(SET_ASIDE).exists());

        for number in [1, 2] {
            write_if_changed(&folder.join("our-folder/note"), b"").unwrap();
            give_up(&folder, &is_ours).unwrap();

            let kept = root.path().join(format!("set-aside/all-{number}/1/our-folder/note"));
            assert!(kept.is_file() && !folder.exists());
        }
    }
}
