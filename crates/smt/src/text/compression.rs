//! Files that gzip or zstd has compressed. Their names tell: `.gz` or `.zst`.

use std::io::{self, Read};
use std::path::{Path, PathBuf};

use super::invalid;

/// The most that a compressed file may hold.
pub(super) const MOST_MEBIBYTES: u64 = 256;

enum Compression {
    Gzip,
    Zstd,
}

impl Compression {
    fn of(file: &Path) -> Option<Self> {
        match file.extension()?.to_ascii_lowercase().to_str()? {
            "gz" => Some(Compression::Gzip),
            "zst" => Some(Compression::Zstd),
            _ => None,
        }
    }
}

/// A stream of the content of `file`, which `reader` has opened.
pub fn decompress<'a>(
    file: &Path,
    reader: impl Read + Send + 'a,
) -> io::Result<Box<dyn Read + Send + 'a>> {
    Ok(match Compression::of(file) {
        Some(Compression::Gzip) => Box::new(flate2::read::MultiGzDecoder::new(reader)),
        Some(Compression::Zstd) => Box::new(zstd::Decoder::new(reader)?),
        None => Box::new(reader),
    })
}

/// The whole content of `file`, which `reader` has opened.
pub fn read_bytes(file: &Path, mut reader: impl Read + Send) -> io::Result<Vec<u8>> {
    let mut bytes = Vec::new();
    if Compression::of(file).is_none() {
        reader.read_to_end(&mut bytes)?;
        return Ok(bytes);
    }

    let most = MOST_MEBIBYTES << 20;
    decompress(file, reader)?.take(most + 1).read_to_end(&mut bytes).map_err(|error| {
        invalid(format!(
            "it is damaged, cut off, or not compressed as its name says ({error}); get the file \
             again, or rename it"
        ))
    })?;
    if bytes.len() as u64 > most {
        return Err(invalid(format!(
            "it decompresses to more than the limit of {MOST_MEBIBYTES} MiB; unpack it first"
        )));
    }
    Ok(bytes)
}

/// The path without `.gz` or `.zst`.
pub fn uncompressed_name(file: &Path) -> PathBuf {
    if Compression::of(file).is_some() { file.with_extension("") } else { file.to_owned() }
}
