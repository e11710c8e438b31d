//! Files that gzip, xz or zstd has compressed. Their names tell: `.gz`, `.xz` or `.zst`.

use std::io::{self, BufReader, Read};
use std::path::{Path, PathBuf};

use lzma_rust2::XzReader;

use super::invalid;

/// The most that a file may hold, after decompression. Verifiers write queries of 64 MB.
pub const MOST_BYTES: u64 = 256 << 20;

enum Compression {
    Gzip,
    Xz,
    Zstd,
}

/// Whether a file of this name is decompressed when it is read.
pub fn is_compressed(file: &Path) -> bool {
    Compression::of(file).is_some()
}

impl Compression {
    fn of(file: &Path) -> Option<Self> {
        match file.extension()?.to_ascii_lowercase().to_str()? {
            "gz" => Some(Compression::Gzip),
            "xz" => Some(Compression::Xz),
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
        Some(Compression::Xz) => {
            // A header may ask for a dictionary of 4 GiB. That of `xz -9` has 64 MiB.
            let kibibytes = (2 * MOST_BYTES / 1024) as u32;
            Box::new(XzReader::new_mem_limit(BufReader::new(reader), true, kibibytes))
        }
        Some(Compression::Zstd) => Box::new(zstd::Decoder::new(reader)?),
        None => Box::new(reader),
    })
}

/// The whole content of `file`, which `reader` has opened. More than [`MOST_BYTES`] are refused.
pub fn read_bytes(file: &Path, reader: impl Read + Send) -> io::Result<Vec<u8>> {
    // Only a plain file tells its size. All else is read up to the limit.
    let size = file.metadata().map_or(0, |it| it.len());
    check_size(size)?;

    let mut bytes = Vec::with_capacity(size as usize);
    let read = decompress(file, reader)?.take(MOST_BYTES + 1).read_to_end(&mut bytes);
    read.map_err(|error| match Compression::of(file) {
        Some(_) => invalid(format!(
            "it is damaged, cut off, or not compressed as its name says ({error}); get the file \
             again, or rename it"
        )),
        None => error,
    })?;

    check_size(bytes.len() as u64)?;
    Ok(bytes)
}

fn check_size(bytes: u64) -> io::Result<()> {
    if bytes <= MOST_BYTES {
        return Ok(());
    }
    Err(invalid(format!(
        "it holds more than the limit of {} MiB; split it into files with fewer queries",
        MOST_BYTES >> 20
    )))
}

/// The path without `.gz`, `.xz` or `.zst`.
pub fn uncompressed_name(file: &Path) -> PathBuf {
    if Compression::of(file).is_some() { file.with_extension("") } else { file.to_owned() }
}
