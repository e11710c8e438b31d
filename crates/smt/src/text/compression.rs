//! Files that gzip, xz or zstd has compressed. Their names tell: `.gz`, `.xz` or `.zst`.

use std::io::{self, BufRead, BufReader, Read};
use std::path::{Path, PathBuf};

use flate2::bufread::GzDecoder;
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
        Some(Compression::Gzip) => Box::new(PaddedGzip::new(BufReader::new(reader))),
        Some(Compression::Xz) => {
            // A header may ask for a dictionary of 4 GiB. That of `xz -9` has 64 MiB.
            let kibibytes = (2 * MOST_BYTES / 1024) as u32;
            Box::new(XzReader::new_mem_limit(BufReader::new(reader), true, kibibytes))
        }
        Some(Compression::Zstd) => {
            // `zstd --long=31` asks for a window of 2 GiB, of which only what is written gets pages.
            let mut decoder = zstd::Decoder::new(reader)?;
            decoder.window_log_max(31)?;
            Box::new(decoder)
        }
        None => Box::new(reader),
    })
}

/// The members of a gzip file. Zeros may follow each, as tapes and block devices add them.
struct PaddedGzip<R>(Option<GzDecoder<R>>);

impl<R: BufRead> PaddedGzip<R> {
    fn new(reader: R) -> Self {
        PaddedGzip(Some(GzDecoder::new(reader)))
    }
}

impl<R: BufRead> Read for PaddedGzip<R> {
    fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
        while let Some(member) = &mut self.0 {
            let count = member.read(buffer)?;
            if count > 0 || buffer.is_empty() {
                return Ok(count);
            }

            let has_more = skip_zeros(member.get_mut())?;
            self.0 = self.0.take().filter(|_| has_more).map(|it| GzDecoder::new(it.into_inner()));
        }
        Ok(0)
    }
}

/// Says whether anything follows.
fn skip_zeros(reader: &mut impl BufRead) -> io::Result<bool> {
    loop {
        let bytes = reader.fill_buf()?;
        match bytes.iter().take_while(|&&it| it == 0).count() {
            0 => return Ok(!bytes.is_empty()),
            zeros => reader.consume(zeros),
        }
    }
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

#[cfg(test)]
mod tests {
    use std::io::Write;

    use super::*;

    #[test]
    fn zeros_after_gzip_and_a_long_window_of_zstd_are_no_damage() {
        let read = |name: &str, bytes: &[u8]| read_bytes(Path::new(name), bytes).ok();

        let mut gzip = flate2::write::GzEncoder::new(Vec::new(), flate2::Compression::fast());
        gzip.write_all(b"ab").expect("memory");
        let member = gzip.finish().expect("memory");
        let padded = [&member[..], &member, &vec![0; 20_000]].concat();
        assert_eq!(read("a.gz", &padded).as_deref(), Some(&b"abab"[..]));
        assert_eq!(read("a.gz", &[&member[..], b"\0rest"].concat()), None);

        // A frame that asks for a window of 2^31 bytes, with one raw block.
        let long = b"\x28\xb5\x2f\xfd\x00\xa8\x11\x00\x00ab";
        assert_eq!(read("a.zst", long).as_deref(), Some(&b"ab"[..]));
    }
}
