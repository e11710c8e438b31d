//! A file of JSON lines that only grows. Each append ends with the line `"saved"`. What follows the
//! last such line is what a killed process left, and the next append replaces it.

use std::fs;
use std::path::Path;

use serde::Serialize;
use serde::de::DeserializeOwned;

use super::error::RecordError;
use super::file::{AppendFile, write_atomically};
use super::reader::if_there;

/// The type of the values must read this too.
const SAVED: &str = "\"saved\"";

/// The values and the bytes that they take; none if there is no such file. `advice` says what to do
/// about damage.
pub fn read<T: DeserializeOwned>(path: &Path, advice: &str) -> Result<(Vec<T>, u64), RecordError> {
    let bytes = if_there(path, fs::read)?.unwrap_or_default();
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

/// Writes these values as [`Unsaved::append_to`] does.
pub fn append<T: Serialize>(path: &Path, length: u64, values: &[T]) -> Result<u64, RecordError> {
    let mut unsaved = Unsaved::default();
    for value in values {
        unsaved.push(value);
    }
    unsaved.append_to(path, length)
}

/// Values that wait to be appended. As text they take a fraction of their memory.
#[derive(Clone, Debug, Default)]
pub struct Unsaved {
    bytes: Vec<u8>,
    /// Why a value could not be written.
    failure: Option<String>,
}

impl Unsaved {
    pub fn push(&mut self, value: &impl Serialize) {
        match serde_json::to_writer(&mut self.bytes, value) {
            Ok(()) => self.bytes.push(b'\n'),
            Err(error) => self.failure = Some(error.to_string()),
        }
    }

    pub fn is_empty(&self) -> bool {
        self.bytes.is_empty()
    }

    /// Writes the values behind the first `length` bytes, and returns the new length. With a length
    /// of 0 the file is replaced as a whole. After an error the values still wait.
    pub fn append_to(&mut self, path: &Path, length: u64) -> Result<u64, RecordError> {
        if let Some(failure) = &self.failure {
            return Err(RecordError::damaged(path, failure));
        }

        let of_values = self.bytes.len();
        self.bytes.extend(format!("{SAVED}\n").bytes());
        let written = write_from(path, length, &self.bytes);
        written.inspect_err(|_| self.bytes.truncate(of_values))?;

        Ok(length + std::mem::take(&mut self.bytes).len() as u64)
    }
}

fn write_from(path: &Path, length: u64, bytes: &[u8]) -> Result<(), RecordError> {
    if length == 0 {
        return write_atomically(path, bytes);
    }
    let mut file = AppendFile::open(path)?;
    file.overwrite_from(length, bytes).and_then(|()| file.sync())
}
