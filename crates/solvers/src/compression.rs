//! The zstd compression of stored records.

use std::io::Read;

/// zstd's default, a good balance at the sizes of records.
pub const LEVEL: i32 = 3;

/// Compresses a record. A vector cannot fail to be written to.
pub(crate) fn compress(plain: &[u8]) -> Vec<u8> {
    zstd::bulk::compress(plain, LEVEL).unwrap_or_default()
}

/// `None` if the bytes are damaged, or unpack to more than `largest`: a few of them may claim to be
/// terabytes.
pub fn decompress(bytes: &[u8], largest: u64) -> Option<Vec<u8>> {
    let mut plain = Vec::new();
    zstd::Decoder::new(bytes).ok()?.take(largest.saturating_add(1)).read_to_end(&mut plain).ok()?;

    (plain.len() as u64 <= largest).then_some(plain)
}
