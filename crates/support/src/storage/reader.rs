//! Reads tables and JSON files, also while another process still writes them.

use std::fs;
use std::io::{Read, Seek, SeekFrom};
use std::os::unix::fs::FileExt;
use std::path::Path;

use serde::de::DeserializeOwned;

use super::error::RecordError;
use super::table::whole_lines;

/// What `read` gives for a file; `None` if that is not there.
pub fn if_there<'a, T>(
    path: &'a Path,
    read: impl FnOnce(&'a Path) -> std::io::Result<T>,
) -> Result<Option<T>, RecordError> {
    match read(path) {
        Err(error) if error.kind() == std::io::ErrorKind::NotFound => Ok(None),
        content => content.map(Some).map_err(RecordError::read(path)),
    }
}

/// The rows of a table, by the names of its columns. A last line without its newline, which is
/// being written or was torn by a kill, is left out; a table that is not there has no rows.
///
/// # Errors
/// [`RecordError::Read`]; [`RecordError::Damaged`] if a whole row is not of this type.
pub fn read_rows<R: DeserializeOwned>(path: &Path) -> Result<Vec<R>, RecordError> {
    each_row(path)?.collect()
}

/// The rows of a table before the first one that is damaged: those that a resumed run keeps.
pub fn read_sound_rows<R: DeserializeOwned>(path: &Path) -> Result<Vec<R>, RecordError> {
    Ok(rows(path)?.map_while(Result::ok).collect())
}

/// The rows of a table one after the other, for one that may be too large for memory. As
/// [`read_rows`] otherwise.
pub fn each_row<R: DeserializeOwned>(
    path: &Path,
) -> Result<impl Iterator<Item = Result<R, RecordError>>, RecordError> {
    Ok(rows(path)?.map(move |row| row.map_err(|error| RecordError::damaged(path, error))))
}

fn rows<R: DeserializeOwned>(
    path: &Path,
) -> Result<impl Iterator<Item = csv::Result<R>>, RecordError> {
    let content = |file: fs::File| {
        let part = |offset, length| {
            let mut bytes = vec![0; length];
            // A resumed run may cut the table meanwhile.
            file.read_at(&mut bytes, offset).map(|_| bytes)
        };
        let whole = whole_lines(file.metadata()?.len(), part)?;
        Ok(file.take(whole))
    };
    let content = if_there(path, |path| fs::File::open(path).and_then(content))?;
    Ok(content.into_iter().flat_map(|content| {
        csv::ReaderBuilder::new().flexible(true).from_reader(content).into_deserialize()
    }))
}

/// Bytes at the end of a table in which its last whole row is looked for: far above the longest row
/// of numbers.
const TAIL: u64 = 1 << 16;

/// The last whole row of a table, without reading the rest of it: how far a run is is asked often.
/// `None` if the table is not there or has no row.
///
/// # Errors
/// [`RecordError::Read`]; [`RecordError::Damaged`] if the row is not of this type.
pub fn read_last_row<R: DeserializeOwned>(path: &Path) -> Result<Option<R>, RecordError> {
    let Some(mut file) = if_there(path, fs::File::open)? else { return Ok(None) };
    let mut read = || {
        let length = file.metadata()?.len();
        let mut head = Vec::new();
        (&mut file).take(TAIL).read_to_end(&mut head)?;
        let mut tail = Vec::new();
        if length > TAIL {
            file.seek(SeekFrom::Start(length.saturating_sub(TAIL).max(TAIL)))?;
            file.read_to_end(&mut tail)?;
        }
        Ok((head, tail))
    };
    let (head, tail) = read().map_err(RecordError::read(path))?;
    let Some(header) = head.iter().position(|byte| *byte == b'\n') else { return Ok(None) };
    // What lies between the two parts is not needed: only the last line is.
    let rows = [&head[header + 1..], &tail].concat();
    let Some(end) = rows.iter().rposition(|byte| *byte == b'\n') else { return Ok(None) };
    let start =
        rows[..end].iter().rposition(|byte| *byte == b'\n').map_or(0, |newline| newline + 1);
    let text = [&head[..=header], &rows[start..=end]].concat();
    let mut reader = csv::ReaderBuilder::new().flexible(true).from_reader(text.as_slice());
    reader.deserialize().next().transpose().map_err(|error| RecordError::damaged(path, error))
}

/// What a JSON file holds; `None` if it is not there.
///
/// # Errors
/// [`RecordError::Read`]; [`RecordError::Damaged`] if it holds something else.
pub fn read_json<T: DeserializeOwned>(path: &Path) -> Result<Option<T>, RecordError> {
    let Some(json) = if_there(path, fs::read)? else { return Ok(None) };

    serde_json::from_slice(&json).map(Some).map_err(|error| RecordError::damaged(path, error))
}
