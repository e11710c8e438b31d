//! UTF-16 and UTF-32, which Windows writes, as UTF-8.

use std::io;

use super::invalid;

/// Without a byte order mark, the zeros of the first character tell: every format that we read
/// begins in ASCII.
pub(super) fn narrowed(bytes: Vec<u8>) -> io::Result<Vec<u8>> {
    let (width, is_little_endian) = match bytes[..] {
        [0xff, 0xfe, 0, 0, ..] | [1..=0x7f, 0, 0, 0, ..] => (4, true),
        [0, 0, 0xfe, 0xff, ..] | [0, 0, 0, 1..=0x7f, ..] => (4, false),
        [0xff, 0xfe, ..] | [b'\t'..=b'~', 0, ..] => (2, true),
        [0xfe, 0xff, ..] | [0, b'\t'..=b'~', ..] => (2, false),
        _ => return Ok(bytes),
    };
    let push = |unit: u32, byte: &u8| unit << 8 | u32::from(*byte);
    let units = bytes.chunks(width).map(|it| {
        if is_little_endian { it.iter().rfold(0, push) } else { it.iter().fold(0, push) }
    });
    let text: Option<String> = match width {
        2 => char::decode_utf16(units.map(|unit| unit as u16)).map(Result::ok).collect(),
        _ => units.map(char::from_u32).collect(),
    };
    let damaged = || {
        invalid(format!(
            "it begins as UTF-{}, but is damaged or cut off; save it as UTF-8",
            8 * width
        ))
    };
    text.filter(|_| bytes.len().is_multiple_of(width)).map(String::into_bytes).ok_or_else(damaged)
}
