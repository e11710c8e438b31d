//! A file of JSON lines that only grows. Each append ends with the line `"saved"`. What follows the
//! last such line is what a killed process left, and the next append replaces it.

use std::fs;
use std::path::Path;

use serde::Serialize;
use serde::de::DeserializeOwned;

use super::error::RecordError;
use super::file::{AppendFile, write_atomically};

/// The type of the values must read this too.
const SAVED: &str = "\"saved\"";

/// The values and the bytes that they take; none if there is no such file. `advice` says what to do
/// about damage.
pub(crate) fn read<T: DeserializeOwned>(
    path: &Path,
    advice: &str,
) -> Result<(Vec<T>, u64), RecordError> {
    let bytes = match fs::read(path) {
        Err(error) if error.kind() == std::io::ErrorKind::NotFound => Vec::new(),
        bytes => bytes.map_err(RecordError::read(path))?,
    };
    let end_of = |mark: usize| Some(mark + 2 + memchr::memchr(b'\n', &bytes[mark + 1..])?);
    let end = memchr::memmem::rfind_iter(&bytes, &format!("\n{SAVED}")).find_map(end_of);
    let whole = &bytes[..end.unwrap_or(0)];
    let values = serde_json::Deserializer::from_slice(
        whole.strip_prefix("\u{feff}".as_bytes()).unwrap_or(whole),
    );
    let values: Result<Vec<T>, _> = values.into_iter().collect();
    Ok((
        values.map_err(|error| RecordError::damaged(path, format!("{error}; {advice}")))?,
        whole.len() as u64,
    ))
}

/// Writes values behind the first `length` bytes, and returns the new length. With a length of 0
/// the file is replaced as a whole.
pub(crate) fn append<T: Serialize>(
    path: &Path,
    length: u64,
    values: &[T],
) -> Result<u64, RecordError> {
    let mut bytes = Vec::new();
    for value in values {
        serde_json::to_writer(&mut bytes, value)
            .map_err(|error| RecordError::damaged(path, error))?;
        bytes.push(b'\n');
    }
    bytes.extend(format!("{SAVED}\n").bytes());
    if length == 0 {
        write_atomically(path, &bytes)?;
    } else {
        let mut file = AppendFile::open(path)?;
        file.overwrite_from(length, &bytes).and_then(|()| file.sync())?;
    }
    Ok(length + bytes.len() as u64)
}
