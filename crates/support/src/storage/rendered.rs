//! Folders whose files are made from a record again and again. Files that users put beside them
//! stay.

use std::collections::BTreeMap;
use std::fs;
use std::path::{Path, PathBuf};

use super::error::RecordError;
use super::file::write_atomically;
use super::version;

/// Writes the files that differ, by their names below `folder`. Removes those `optional` names, and
/// files in them, that are not among the files.
pub fn write(
    folder: &Path,
    files: &BTreeMap<String, String>,
    optional: &[&str],
) -> Result<(), RecordError> {
    for (name, text) in files {
        write_if_changed(&folder.join(name), text.as_bytes())?;
    }
    keep_only(folder, |name| {
        !optional.contains(&name) || files.keys().any(|file| Path::new(file).starts_with(name))
    })?;
    optional.iter().try_for_each(|below| {
        keep_only(&folder.join(below), |name| files.contains_key(&format!("{below}/{name}")))
    })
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

/// Removes the files and folders in `folder` that are not to be kept.
pub fn keep_only(folder: &Path, is_kept: impl Fn(&str) -> bool) -> Result<(), RecordError> {
    for entry in fs::read_dir(folder).into_iter().flatten().flatten() {
        let path = entry.path();
        if !is_kept(&entry.file_name().to_string_lossy()) {
            let removed =
                if path.is_dir() { fs::remove_dir_all(&path) } else { fs::remove_file(&path) };
            removed.map_err(RecordError::write(&path))?;
        }
    }
    Ok(())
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
