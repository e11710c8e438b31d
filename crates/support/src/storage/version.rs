//! The format version of a stored folder: a run, a hunt, a triage or an experiment.
//!
//! Formats 1 and 2 have no file that says so. They differ only in what format 2 adds, so one reader
//! serves both.

use std::io;
use std::path::Path;

use super::error::RecordError;
use super::file::{is_unfinished, write_atomically};

/// The file that holds the number.
pub(crate) const FILE: &str = "format";
/// The format that this program writes. `docs/reference/releases.md` lists all.
const CURRENT: u32 = 9;

/// Refuses a folder of a format that this program does not know. Anything without a version passes.
///
/// # Errors
/// [`RecordError::Read`] says to upgrade; [`RecordError::Damaged`].
pub fn check(folder: &Path) -> Result<(), RecordError> {
    match read(folder)? {
        Some(format) if format > CURRENT => {
            let why = format!(
                "it has format {format}, written by a newer mulstringfuzz; this one reads formats \
                 1 to {CURRENT}: upgrade it"
            );
            Err(RecordError::read(folder)(io::Error::new(io::ErrorKind::Unsupported, why)))
        }
        _ => Ok(()),
    }
}

/// Marks a folder in which this program is about to write.
///
/// # Errors
/// Those of [`check`]; [`RecordError::Write`].
pub fn stamp(folder: &Path) -> Result<(), RecordError> {
    if read(folder)? == Some(CURRENT) {
        return Ok(());
    }
    check(folder)?;
    write_atomically(&folder.join(FILE), format!("mulstringfuzz {CURRENT}\n").as_bytes())
}

/// Whether a file of this name is the version, or was to become it.
pub fn is_own(name: &std::ffi::OsStr) -> bool {
    name == FILE || is_unfinished(name, FILE)
}

/// The number. A user's folder of scripts may have a file of this name, so one that does not name
/// this program says nothing.
fn read(folder: &Path) -> Result<Option<u32>, RecordError> {
    let path = folder.join(FILE);
    if !path.is_file() {
        return Ok(None);
    }
    let bytes = std::fs::read(&path).map_err(RecordError::read(&path))?;
    let text = String::from_utf8_lossy(&bytes);
    let mut words = text.trim_start_matches('\u{feff}').split_whitespace();
    if words.next() != Some("mulstringfuzz") {
        return Ok(None);
    }
    let number = words.next().and_then(|word| word.parse().ok());
    number.map(Some).ok_or_else(|| {
        RecordError::damaged(&path, format!("expected a line like `mulstringfuzz {CURRENT}`"))
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_a_newer_or_damaged_version_is_refused() {
        let folder = tempfile::tempdir().expect("a folder");
        let (folder, file) = (folder.path(), folder.path().join(FILE));
        assert!(check(folder).is_ok());
        stamp(folder).expect("writable");
        assert_eq!(std::fs::read_to_string(&file).expect("the file"), "mulstringfuzz 9\n");
        let refusal = |text: &str| {
            std::fs::write(&file, text).expect("writable");
            check(folder).err().map_or_default(|error| error.to_string())
        };
        assert_eq!(refusal("7 columns"), "");
        assert!(refusal("mulstringfuzz x").contains("format is damaged"));
        assert!(refusal("\u{feff}mulstringfuzz 10\r\n").contains("it has format 10"));
        assert!(stamp(folder).is_err());
    }
}
