//! The files in which what was compiled from a build's notes waits for the next start.
//!
//! One zstd frame with a content checksum; within it words and arrays, little-endian, each array
//! after its length (64 bits). The first word is magic: it names what follows, and the version of
//! its form.

use std::fs;
use std::io::{Read, Write};
use std::path::Path;

use super::error::CoverageError;

/// Fast to write and to read; the files are some megabytes.
const COMPRESSION_LEVEL: i32 = 1;
/// What is wrong with a file that cannot be taken apart.
pub(crate) const DAMAGED: CoverageError = CoverageError::Damaged("coverage map");

/// What was loaded from `path`, or else what is built and saved there. A cache only saves time, so
/// its faults are warnings.
pub(super) fn or_build<T>(
    path: &Path,
    decode: impl FnOnce(&[u8]) -> Result<T, CoverageError>,
    build: impl FnOnce() -> Result<T, CoverageError>,
    encode: fn(&T) -> Vec<u8>,
) -> Result<T, CoverageError> {
    match load(path).and_then(|plain| plain.as_deref().map(decode).transpose()) {
        Ok(Some(table)) => return Ok(table),
        Ok(None) => {}
        Err(error) => tracing::warn!(cache = %path.display(), %error, "the cached map is rebuilt"),
    }

    let table = build()?;
    if let Err(error) = save(&encode(&table), path) {
        tracing::warn!(cache = %path.display(), %error, "the map cannot be cached");
    }
    Ok(table)
}

/// Writes `plain`, replacing an older file in one step.
fn save(plain: &[u8], path: &Path) -> Result<(), CoverageError> {
    let folder = path.parent().unwrap_or(Path::new("."));
    fs::create_dir_all(folder).map_err(CoverageError::io("create", folder))?;
    let write = || -> std::io::Result<()> {
        let mut file = tempfile::NamedTempFile::new_in(folder)?;
        let mut encoder = zstd::Encoder::new(file.as_file_mut(), COMPRESSION_LEVEL)?;
        encoder.include_checksum(true)?;
        encoder.write_all(plain)?;
        encoder.finish()?;
        file.persist(path).map_err(|error| error.error)?;
        Ok(())
    };
    write().map_err(CoverageError::io("write", path))
}

/// What [`save`] wrote; `None` if there is no such file.
fn load(path: &Path) -> Result<Option<Vec<u8>>, CoverageError> {
    let file = match fs::File::open(path) {
        Ok(file) => file,
        Err(error) if error.kind() == std::io::ErrorKind::NotFound => return Ok(None),
        Err(error) => return Err(CoverageError::io("open", path)(error)),
    };
    let mut plain = Vec::new();
    let decoded = zstd::Decoder::new(file).and_then(|mut decoder| decoder.read_to_end(&mut plain));
    decoded.map_err(CoverageError::io("decompress", path))?;
    Ok(Some(plain))
}

pub(crate) fn push_array(bytes: &mut Vec<u8>, array: &[u32]) {
    bytes.extend((array.len() as u64).to_le_bytes());
    bytes.extend(array.iter().flat_map(|number| number.to_le_bytes()));
}

/// Appends texts, none of which contains a zero byte.
pub(crate) fn push_texts<'a>(bytes: &mut Vec<u8>, texts: impl Iterator<Item = &'a str>) {
    let joined: Vec<u8> = texts.flat_map(|text| text.bytes().chain([0])).collect();
    bytes.extend((joined.len() as u64).to_le_bytes());
    bytes.extend(joined);
}

/// Takes parts off the front of a decoded file.
pub(crate) struct Parts<'a>(pub(crate) &'a [u8]);

impl<'a> Parts<'a> {
    pub(crate) fn take(&mut self, length: usize) -> Result<&'a [u8], CoverageError> {
        let (taken, rest) = self.0.split_at_checked(length).ok_or(DAMAGED)?;
        self.0 = rest;
        Ok(taken)
    }

    /// A word of 64 bits.
    pub(crate) fn number(&mut self) -> Result<u64, CoverageError> {
        self.take(8)?.try_into().map(u64::from_le_bytes).map_err(|_| DAMAGED)
    }

    fn length(&mut self) -> Result<usize, CoverageError> {
        usize::try_from(self.number()?).map_err(|_| DAMAGED)
    }

    /// What [`push_array`] appended.
    pub(crate) fn array(&mut self) -> Result<Vec<u32>, CoverageError> {
        let length = self.length()?.checked_mul(4).ok_or(DAMAGED)?;
        let (words, _) = self.take(length)?.as_chunks::<4>();
        Ok(words.iter().map(|word| u32::from_le_bytes(*word)).collect())
    }

    /// What [`push_texts`] appended.
    pub(crate) fn texts(&mut self) -> Result<Vec<String>, CoverageError> {
        let length = self.length()?;
        let joined = self.take(length)?;
        let mut texts: Vec<String> = joined
            .split(|&byte| byte == 0)
            .map(|text| String::from_utf8_lossy(text).into_owned())
            .collect();
        texts.pop();
        Ok(texts)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn what_was_saved_last_is_loaded() {
        let folder = tempfile::tempdir().expect("a scratch folder");
        let path = folder.path().join("new/a.map");
        for plain in ["the first content", "the second"] {
            save(plain.as_bytes(), &path).expect("a writable folder");
            assert_eq!(load(&path).expect("a sound file").as_deref(), Some(plain.as_bytes()));
        }
    }

    #[test]
    fn a_missing_file_is_no_error_but_one_that_cannot_be_read_is() {
        let folder = tempfile::tempdir().expect("a scratch folder");
        let path = folder.path().join("a.map");
        std::assert_matches!(load(&path), Ok(None));
        fs::write(&path, "not compressed").expect("a file");
        std::assert_matches!(load(&path), Err(CoverageError::Io { action: "decompress", .. }));
        std::assert_matches!(
            load(&path.join("below")),
            Err(CoverageError::Io { action: "open", .. })
        );
    }

    #[test]
    fn parts_are_taken_as_they_were_appended_and_only_whole() {
        let (array, texts) = ([7, 0, u32::MAX], ["a.c", "", "src/b.h"]);
        let mut bytes = Vec::new();
        push_array(&mut bytes, &array);
        push_texts(&mut bytes, texts.into_iter());
        let mut parts = Parts(&bytes);
        assert_eq!(parts.array().expect("an array"), array);
        assert_eq!(parts.texts().expect("texts"), texts);
        assert!(parts.0.is_empty());
        for length in 0..bytes.len() {
            let mut parts = Parts(&bytes[..length]);
            assert!(parts.array().is_err() || parts.texts().is_err(), "the first {length} bytes");
        }
    }
}
