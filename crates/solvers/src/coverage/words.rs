//! The lexical layer that `.gcno` and `.gcda` files share: 32-bit words, strings, and the
//! compiler's stamp.

use std::path::Path;

use super::error::CoverageError;
use super::gcno::Identity;
use crate::solver::gcc;

/// Why a read failed: the file ended, or a string is not closed. Carries the offset in bytes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Malformed {
    pub(crate) reason: &'static str,
    pub(crate) offset: usize,
}

impl Malformed {
    /// The error of a file of this kind: `gcno` or `gcda`.
    pub(crate) fn in_file(self, kind: &'static str, path: &Path) -> CoverageError {
        CoverageError::Corrupt {
            path: path.to_path_buf(),
            kind,
            reason: self.reason,
            offset: self.offset,
        }
    }
}

/// A cursor over the bytes of a file. Every read is checked.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Words<'a> {
    bytes: &'a [u8],
    at: usize,
}

impl<'a> Words<'a> {
    pub(crate) fn new(bytes: &'a [u8]) -> Self {
        Words { bytes, at: 0 }
    }

    pub(crate) fn is_at_end(&self) -> bool {
        self.at >= self.bytes.len()
    }

    pub(crate) fn fail<T>(&self, reason: &'static str) -> Result<T, Malformed> {
        Err(Malformed { reason, offset: self.at })
    }

    /// The next `length` bytes.
    pub(crate) fn take(&mut self, length: usize) -> Result<&'a [u8], Malformed> {
        let Some(taken) = self.bytes[self.at..].get(..length) else {
            return self.fail("the file ends too early");
        };
        self.at += length;

        Ok(taken)
    }

    /// The first four words of a file. Its magic word spells its `kind`.
    pub(crate) fn header(
        &mut self,
        kind: &'static str,
        path: &Path,
    ) -> Result<Identity, CoverageError> {
        let mut word = || self.word().map_err(|error| error.in_file(kind, path));
        if word()?.to_be_bytes() != kind.as_bytes() {
            let error = Malformed { reason: "the magic word is missing", offset: 0 };
            return Err(error.in_file(kind, path));
        }

        let stamp = word()?;
        if !is_supported(stamp) {
            let version = compiler_version(stamp);
            return Err(CoverageError::Version { path: path.to_path_buf(), version });
        }

        Ok(Identity { stamp: word()?, checksum: word()? })
    }

    /// The next `length` bytes as a cursor of their own: the body of a record.
    pub(crate) fn body(&mut self, length: usize) -> Result<Words<'a>, Malformed> {
        let start = self.at;
        self.take(length)?;
        Ok(Words { bytes: &self.bytes[..self.at], at: start })
    }

    pub(crate) fn word(&mut self) -> Result<u32, Malformed> {
        let bytes = self.take(4)?;
        Ok(u32::from_le_bytes([bytes[0], bytes[1], bytes[2], bytes[3]]))
    }

    /// A 64-bit counter: two words, the lower one first.
    pub(crate) fn counter(&mut self) -> Result<u64, Malformed> {
        let low = self.word()?;
        Ok(u64::from(low) | u64::from(self.word()?) << 32)
    }

    /// A string: its length in bytes with the closing NUL, then the bytes. `None` for length 0.
    pub(crate) fn string(&mut self) -> Result<Option<String>, Malformed> {
        let length = self.word()? as usize;
        if length == 0 {
            return Ok(None);
        }
        let bytes = self.take(length)?;
        let text = bytes.split(|&byte| byte == 0).next().unwrap_or_default();
        Ok(Some(String::from_utf8_lossy(text).into_owned()))
    }
}

/// The major and minor version that a stamp such as `B22*` (GCC 12.2) tells: the first letter and
/// digit are the major version in base ten with `A` for zero, then the minor version.
fn version(stamp: u32) -> Option<(u32, u8)> {
    let [letter, digit, minor, _] = stamp.to_be_bytes();
    let sound = letter.is_ascii_uppercase() && digit.is_ascii_digit() && minor.is_ascii_digit();
    sound.then(|| (u32::from(letter - b'A') * 10 + u32::from(digit - b'0'), minor - b'0'))
}

/// The compiler's version, for messages.
fn compiler_version(stamp: u32) -> String {
    let unknown = || format!("(unknown version stamp {stamp:#010x})");
    version(stamp).map_or_else(unknown, |(major, minor)| format!("{major}.{minor}"))
}

/// Whether we read the files of the compiler with this stamp (any minor version, released or not).
fn is_supported(stamp: u32) -> bool {
    version(stamp).is_some_and(|(major, _)| gcc::MAJORS.contains(&major))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn stamps_tell_the_compiler() {
        assert_eq!(compiler_version(u32::from_be_bytes(*b"B22*")), "12.2");
        assert_eq!(compiler_version(u32::from_be_bytes(*b"A94*")), "9.4");
        let stamps = [b"B14*", b"B22*", b"B33*", b"B42*", b"B62*", b"B71*"];
        assert_eq!(
            stamps.map(|stamp| is_supported(u32::from_be_bytes(*stamp))),
            [false, true, true, true, true, false]
        );
        assert!(compiler_version(7).contains("0x00000007"));
    }

    #[test]
    fn reads_are_checked() {
        let mut words = Words::new(&[3, 0, 0, 0, b'a', b'b', 0, 9]);
        assert_eq!(words.string(), Ok(Some("ab".to_owned())));
        assert_eq!(words.word(), Err(Malformed { reason: "the file ends too early", offset: 7 }));
    }

    #[test]
    fn a_stamp_with_one_wrong_character_tells_no_version() {
        for stamp in [*b"b22*", *b"Bx2*", *b"B2x*"] {
            let version = compiler_version(u32::from_be_bytes(stamp));
            assert!(version.contains("unknown version stamp"), "{version}");
        }
    }
}
