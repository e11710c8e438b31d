//! The hash of a trace line: 64 bits, fast, and the same on every machine and in every run.
//!
//! Eight bytes at a time are folded in by a 64 × 64 → 128 bit multiplication whose halves are
//! xored, the construction of wyhash; the length is mixed in at the end. Lines of equal hash count
//! as equal: with ten million distinct lines, a pair of different ones collides with a probability
//! below 0.000003. Not for hostile input.

const SEED: u64 = 0x6d75_6c73_7472_696e; // "mulstrin"
const FIRST: u64 = 0xa076_1d64_78bd_642f;
const SECOND: u64 = 0xe703_7ed1_a0b4_28db;

fn fold(left: u64, right: u64) -> u64 {
    let product = u128::from(left) * u128::from(right);
    product as u64 ^ (product >> 64) as u64
}

/// Hashes a line, given without its line feed.
pub(crate) fn hash_line(line: &[u8]) -> u64 {
    let (words, tail) = line.as_chunks::<8>();
    let mut state = SEED;
    for word in words {
        state = fold(state ^ u64::from_le_bytes(*word), FIRST);
    }
    if !tail.is_empty() {
        let last = match line.last_chunk::<8>() {
            // The tail is the end of these eight bytes; a copy of its few would call a function.
            Some(bytes) => u64::from_le_bytes(*bytes) >> (8 * (8 - tail.len())),
            None => tail.iter().rev().fold(0, |word, &byte| word << 8 | u64::from(byte)),
        };
        state = fold(state ^ last, FIRST);
    }
    fold(state ^ line.len() as u64, SECOND)
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Recorded traces rely on these values.
    #[test]
    fn the_hash_never_changes() {
        assert_eq!(hash_line(b""), fold(SEED, SECOND));
        assert_eq!(hash_line(b"[end-of-instance]"), 9_570_262_467_546_618_592);
    }

    #[test]
    fn near_lines_differ() {
        let lines: [&[u8]; 6] =
            [b"", b"\0", b"\0\0", b"[mk-app] #1", b"[mk-app] #2", b"[mk-app] #1\0"];
        let hashes: std::collections::HashSet<u64> =
            lines.iter().map(|line| hash_line(line)).collect();
        assert_eq!(hashes.len(), lines.len());
    }
}
