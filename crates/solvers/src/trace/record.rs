//! The compact encoding of a trace for the run directory.

use super::Trace;
use crate::compression::{compress, decompress};

/// The bytes are not an encoded trace.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
#[error("damaged trace record")]
pub struct TraceDamaged;

impl Trace {
    /// Encodes compactly: number of distinct lines and of lines (64 bits each), hashes in the order
    /// of their first occurrence (64 bits each), tokens in that numbering (32 bits each), all
    /// little-endian and compressed with zstd.
    pub fn encode(&self) -> Vec<u8> {
        let mut number = vec![u32::MAX; self.dictionary.len()];
        let mut hashes = Vec::with_capacity(8 * self.dictionary.len());
        let mut tokens = Vec::with_capacity(4 * self.tokens.len());
        let mut next = 0u32;
        for &token in &self.tokens {
            let number = &mut number[token as usize];
            if *number == u32::MAX {
                *number = next;
                next += 1;
                hashes.extend(self.dictionary[token as usize].to_le_bytes());
            }
            tokens.extend(number.to_le_bytes());
        }
        let mut plain = (u64::from(next)).to_le_bytes().to_vec();
        plain.extend(self.len().to_le_bytes());
        plain.extend(hashes);
        plain.extend(tokens);
        compress(&plain)
    }

    /// Decodes what [`Trace::encode`] made.
    ///
    /// # Errors
    /// [`TraceDamaged`] when the bytes are anything else.
    pub fn decode(bytes: &[u8]) -> Result<Self, TraceDamaged> {
        Self::decode_at_most(bytes, u64::MAX)
    }

    /// Decodes what [`Trace::encode`] made of a trace of so many lines. What a few bytes claim to
    /// be is never larger.
    ///
    /// # Errors
    /// [`TraceDamaged`] when the bytes are anything else.
    pub fn decode_of_length(bytes: &[u8], lines: u64) -> Result<Self, TraceDamaged> {
        // Two lengths, a token a line, and a hash for each that is different from all others.
        let largest = lines.saturating_mul(12).saturating_add(16);
        Self::decode_at_most(bytes, largest)
            .and_then(|it| if it.len() == lines { Ok(it) } else { Err(TraceDamaged) })
    }

    fn decode_at_most(bytes: &[u8], largest: u64) -> Result<Self, TraceDamaged> {
        let plain = decompress(bytes, largest).ok_or(TraceDamaged)?;
        let (distinct, rest) = take_length(&plain)?;
        let (lines, rest) = take_length(rest)?;
        let split = distinct.checked_mul(8).ok_or(TraceDamaged)?;
        let (hashes, tokens) = rest.split_at_checked(split).ok_or(TraceDamaged)?;
        if Some(tokens.len()) != lines.checked_mul(4) {
            return Err(TraceDamaged);
        }
        let hashes: Vec<u64> =
            hashes.as_chunks::<8>().0.iter().map(|hash| u64::from_le_bytes(*hash)).collect();
        let tokens: Vec<u32> =
            tokens.as_chunks::<4>().0.iter().map(|token| u32::from_le_bytes(*token)).collect();
        if distinct_in_order(&tokens) != Some(distinct) {
            return Err(TraceDamaged);
        }
        let trace = Trace::from_interned(tokens, hashes);
        if trace.dictionary.is_sorted_by(|left, right| left < right) {
            Ok(trace)
        } else {
            Err(TraceDamaged)
        }
    }
}

/// How many distinct tokens there are, if they are numbered in the order of their first occurrence.
fn distinct_in_order(tokens: &[u32]) -> Option<usize> {
    tokens
        .iter()
        .map(|&token| token as usize)
        .try_fold(0, |seen, token| (token <= seen).then(|| seen.max(token + 1)))
}

fn take_length(bytes: &[u8]) -> Result<(usize, &[u8]), TraceDamaged> {
    let (length, rest) = bytes.split_first_chunk::<8>().ok_or(TraceDamaged)?;
    Ok((usize::try_from(u64::from_le_bytes(*length)).map_err(|_| TraceDamaged)?, rest))
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::super::{TraceLines, read_trace};
    use super::*;

    #[test]
    fn a_record_has_the_hashes_of_its_lines_and_no_others() {
        let lines = |hashes: &[u64], tokens: &[u32]| {
            let lengths = [hashes.len() as u64, tokens.len() as u64];
            let mut plain: Vec<u8> =
                lengths.iter().chain(hashes).flat_map(|number| number.to_le_bytes()).collect();
            plain.extend(tokens.iter().flat_map(|token| token.to_le_bytes()));
            Trace::decode(&compress(&plain)).map(|trace| trace.len())
        };
        assert_eq!(lines(&[9, 7], &[0, 1, 0]), Ok(3));
        assert_eq!(lines(&[9, 7], &[]), Err(TraceDamaged));
        assert_eq!(lines(&[9, 7], &[0, 0]), Err(TraceDamaged));
        assert_eq!(lines(&[9, 7], &[1, 1]), Err(TraceDamaged));
        assert_eq!(lines(&[9, 7], &[0, 1, 2]), Err(TraceDamaged));
        assert_eq!(lines(&[9, 9], &[0, 1]), Err(TraceDamaged));
    }

    proptest! {
        #[test]
        fn encoding_is_lossless(text in "[a-c\n]{0,80}") {
            let trace = read_trace(text.as_bytes(), TraceLines::Raw, None).expect("readable");
            prop_assert_eq!(Trace::decode(&trace.encode()), Ok(trace));
        }

        #[test]
        fn a_trace_of_another_length_is_refused(text in "[a-c\n]{0,80}", more in 1_u64..9) {
            let trace = read_trace(text.as_bytes(), TraceLines::Raw, None).expect("readable");
            let (bytes, lines) = (trace.encode(), trace.len());
            prop_assert_eq!(Trace::decode_of_length(&bytes, lines), Ok(trace));
            prop_assert_eq!(Trace::decode_of_length(&bytes, lines + more), Err(TraceDamaged));
            prop_assert_eq!(
                Trace::decode_of_length(&bytes, lines.saturating_sub(more)).is_ok(),
                lines == 0
            );
        }

        #[test]
        fn garbage_is_refused_or_is_a_trace_that_survives_encoding(
            bytes in proptest::collection::vec(any::<u8>(), 0..100),
        ) {
            prop_assert_eq!(Trace::decode(&bytes), Err(TraceDamaged));
            if let Ok(trace) = Trace::decode(&compress(&bytes)) {
                prop_assert_eq!(Trace::decode(&trace.encode()), Ok(trace));
            }
        }
    }
}
