//! Files that gzip or zstd has compressed. Their first bytes tell, not their names.

use std::io::{self, Cursor, Read};
use std::path::{Path, PathBuf};

use super::invalid;

/// The most that a compressed file may hold.
pub(super) const MOST_MEBIBYTES: u64 = 256;
const GZIP: &[u8] = b"\x1f\x8b";
const ZSTD: &[u8] = b"\x28\xb5\x2f\xfd";
/// Formats that are refused by name: the offset of their mark, the mark, and the name.
const OTHERS: [(usize, &[u8], &str); 8] = [
    (0, b"\xfd7zXZ", "compressed with xz"),
    (0, b"BZh", "compressed with bzip2"),
    (0, b"PK\x03\x04", "a zip archive"),
    (0, b"7z\xbc\xaf", "a 7z archive"),
    (257, b"ustar", "a tar archive"),
    (0, b"{\\rtf", "an RTF document"),
    (0, GZIP, "compressed twice"),
    (0, ZSTD, "compressed twice"),
];

/// A stream of what `reader` holds, compressed or not.
pub(crate) fn decompressing<'a>(
    mut reader: impl Read + Send + 'a,
) -> io::Result<Box<dyn Read + Send + 'a>> {
    let mut mark = Vec::new();
    reader.by_ref().take(ZSTD.len() as u64).read_to_end(&mut mark)?;
    let whole = Cursor::new(mark.clone()).chain(reader);
    Ok(match &mark[..] {
        ZSTD => Box::new(zstd::Decoder::new(whole)?),
        mark if mark.starts_with(GZIP) => Box::new(flate2::read::MultiGzDecoder::new(whole)),
        _ => Box::new(whole),
    })
}

pub(super) fn decompressed(mut bytes: Vec<u8>) -> io::Result<Vec<u8>> {
    if bytes.starts_with(GZIP) || bytes.starts_with(ZSTD) {
        let (packed, most) = (std::mem::take(&mut bytes), MOST_MEBIBYTES << 20);
        let read = decompressing(&packed[..])?.take(most + 1).read_to_end(&mut bytes);
        read.map_err(|error| {
            invalid(format!(
                "it is compressed, and damaged or cut off ({error}); get the file again"
            ))
        })?;
        if bytes.len() as u64 > most {
            return Err(invalid(format!(
                "it decompresses to more than the limit of {MOST_MEBIBYTES} MiB; unpack it first"
            )));
        }
    }
    // A text may have the letters of tar's mark, but not the zeros before it.
    let has = |at: usize, mark| {
        bytes.get(at..).is_some_and(|rest| rest.starts_with(mark))
            && (at == 0 || bytes[at - 1] == 0)
    };
    match OTHERS.iter().find(|(at, mark, _)| has(*at, mark)) {
        Some((_, _, what)) => Err(invalid(format!("it is {what}; save its content as plain text"))),
        None => Ok(bytes),
    }
}

/// The path without `.gz` or `.zst`.
pub(crate) fn uncompressed_name(file: &Path) -> PathBuf {
    let is_packed = file
        .extension()
        .is_some_and(|it| ["gz", "zst"].iter().any(|end| it.eq_ignore_ascii_case(end)));
    if is_packed { file.with_extension("") } else { file.to_owned() }
}
